// `node --require` loads this before Azurite. A block then has at most 4 MiB, as for the API version of Pravega's client. Each append blob
// has room for AZURE_BLOCKS blocks, and reports its count as if it had all the others of Azure's 50,000 already.
const { createRequire } = require("node:module");
const { realpathSync } = require("node:fs");

const load = createRequire(realpathSync(process.argv[1]));
const limits = load("./utils/constants.js");
const room = Number(process.env.AZURE_BLOCKS);
const taken = limits.MAX_APPEND_BLOB_BLOCK_COUNT - room;
limits.MAX_APPEND_BLOB_BLOCK_COUNT = room;
limits.MAX_APPEND_BLOB_BLOCK_SIZE = 4 << 20;

function observe(handler, name, see) {
  const original = handler.prototype[name];
  handler.prototype[name] = async function (...words) {
    const response = await original.apply(this, words);
    see(response, words.at(-1).context.blob);
    return response;
  };
}

observe(load("./handlers/BlobHandler.js").default, "getProperties", (response) => {
  if (response.blobCommittedBlockCount !== undefined) response.blobCommittedBlockCount += taken;
});
observe(load("./handlers/AppendBlobHandler.js").default, "appendBlock", (response, blob) => {
  if (response.blobCommittedBlockCount === room) console.log(`full blob: ${blob}`);
});
