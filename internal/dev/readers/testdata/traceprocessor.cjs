// Runs the WebAssembly build of Perfetto's trace processor, which the directory of its web interface contains as a web
// worker. The requests of its RPC protocol come from standard input, and the responses go to standard output.
const fs = require("node:fs");
const path = require("node:path");
const vm = require("node:vm");

const directory = process.argv[2];
Object.assign(globalThis, {
  self: globalThis,
  location: { href: "" },
  importScripts() {},
  XMLHttpRequest: class {
    open(method, name) {
      this.response = fs.readFileSync(path.join(directory, name));
    }
    send() {}
  },
});
vm.runInThisContext(fs.readFileSync(path.join(directory, "engine_bundle.js"), "utf8"));

const port = { postMessage: (data) => process.stdout.write(data) };
globalThis.onmessage({ data: port });
process.stdin.on("data", (data) => port.onmessage({ data }));
