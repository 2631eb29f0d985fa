"""copy_bucket.py AUTHORIZATION FROM TO PREFIX: copies the objects with the prefix between two buckets of the S3 emulator."""
import re
import sys
import urllib.error
import urllib.parse
import urllib.request


def request(method: str, url: str, data: bytes | None = None) -> bytes:
    headers = {"Authorization": sys.argv[1].partition(": ")[2], "Content-Type": "application/octet-stream"}
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(urllib.request.Request(url, data, headers, method=method)) as reply:
        return bytes(reply.read())


def main() -> None:
    source, target, prefix = sys.argv[2:]
    for key in map(urllib.parse.quote, re.findall("<Key>(.*?)</Key>", request("GET", f"{source}?max-keys=100000&prefix={prefix}").decode())):
        try:
            request("PUT", f"{target}/{key}", request("GET", f"{source}/{key}"))
        except urllib.error.HTTPError as error:
            # A running cluster also deletes objects.
            if error.code != 404 or error.url.startswith(target):
                raise


if __name__ == "__main__":
    main()
