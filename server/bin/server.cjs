// Starts the language server, or its worker, in Node.
const { join } = require('node:path');
const { limitHeapGrowth, load } = require('./load.cjs');

limitHeapGrowth();
load(join(__dirname, '../../dist/server.js'), 'server');
