// The flags of V8 that make tests and tools faster. Node refuses to start with a flag that its V8 does not know, so they
// all stand here, and `.ci/run` tries them on Node 20 and the newest.

const { safeFlags } = require('../server/bin/load.cjs');

const isNode20 = process.versions.node.startsWith('20.');

/**
 * V8's slowest optimizer has no idle core here, so it should compile only the hottest functions. Later versions of Node
 * leave the others to a quicker optimizer. Node 20 has none, and waits until a function has run `bytes` of bytecode.
 */
const lateOptimizer = (bytes) =>
  isNode20 ? `--interrupt-budget=${bytes}` : '--invocation-count-for-turbofan=100000';

/** Inlining is most of that optimizer's work. On Node 20, it pays off only in the slow tests. */
const noInlining = isNode20 ? ['--no-turbo-inlining'] : [];

/** The engines make many short-lived objects, and the collector's own threads would only wait for a core. */
const forEngines = [
  ...safeFlags,
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  lateOptimizer(600_000),
];

exports.v8Flags = {
  tool: [...forEngines, ...noInlining],
  slowTests: forEngines,
  // A command or a server that a test starts lives for seconds, so the optimizer and the collector cost more than they save.
  startedByTest: [
    ...noInlining,
    lateOptimizer(2_000_000),
    '--min-semi-space-size=16',
    '--initial-old-space-size=256',
    '--single-threaded-gc',
  ],
};
