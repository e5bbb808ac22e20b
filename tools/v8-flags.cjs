// The flags of V8 that make tests and tools faster. Node refuses to start with a flag that its V8 does not know, so they
// all stand here, and `.ci/run newest-node` tries them.

/** With a larger budget, V8 compiles fewer of the functions that run only a few times. Only Node 20 has this flag. */
const budget = (bytes) => (process.versions.node.startsWith('20.') ? [`--interrupt-budget=${bytes}`] : []);

/** The engines make many short-lived objects. */
const forEngines = ['--max-semi-space-size=64', ...budget(600_000)];

/** V8's compiler has no idle core here, and inlining is most of its work: it pays off only in the slow tests. */
const noInlining = '--no-turbo-inlining';

exports.v8Flags = {
  tool: [...forEngines, noInlining],
  quickTests: [...forEngines, noInlining, '--no-flush-bytecode'],
  slowTests: [...forEngines, '--no-flush-bytecode'],
  // A command or a server that a test starts lives for seconds, so the optimizer and the collector cost more than they save.
  startedByTest: [
    noInlining,
    ...budget(2_000_000),
    '--min-semi-space-size=16',
    '--initial-old-space-size=256',
    '--single-threaded-gc',
  ],
};
