// Starts the language server, or its worker, in Node.
const { join } = require('node:path');
const { tuneForServer, load } = require('./load.cjs');

tuneForServer();
load(join(__dirname, '../../dist/server.js'), 'server');
