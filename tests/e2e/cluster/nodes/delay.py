#!/usr/bin/env python3
"""delay.py ADDRESS PORT TARGET_PORT: forwards TCP connections, and holds the data of each request for 10 ms, as a distant service would."""
import asyncio
import contextlib
import sys

ADDRESS, PORT, TARGET_PORT = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, seconds: float) -> None:
    with contextlib.closing(writer), contextlib.suppress(ConnectionError):
        while data := await reader.read(1 << 20):
            await asyncio.sleep(seconds)
            writer.write(data)
            await writer.drain()


async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    server_reader, server_writer = await asyncio.open_connection(ADDRESS, TARGET_PORT)
    await asyncio.gather(copy(reader, server_writer, 0.01), copy(server_reader, writer, 0))


async def main() -> None:
    await (await asyncio.start_server(forward, ADDRESS, PORT)).serve_forever()


asyncio.run(main())
