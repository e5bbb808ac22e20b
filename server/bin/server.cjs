// Starts the language server, or its worker, in Node.
const { join } = require('node:path');
const { isMainThread } = require('node:worker_threads');
const { tuneForServer, load } = require('./load.cjs');

tuneForServer();
const bundle = join(__dirname, '../../dist/server.js');
// The worker calls other functions than the server, so it has its own cache.
if (isMainThread) load(bundle, 'server');
else load(bundle, 'worker', 'server');
