/** The layers of ARCHITECTURE.md as rules: extension -> server (protocol types) -> core. */
const onlyIn = (name, module, folder) => ({
  name: `${name}-in-one-folder`,
  severity: 'error',
  from: { pathNot: `^(${folder})`, path: '^(core|server|extension)/(src|webview)' },
  to: { path: `node_modules/${module}(/|$)` },
});

/** Only these files may use a model that decides what a loss does. All others ask the judge in `answers/judge`. */
const onlyJudgeUses = (name, model, ...others) => ({
  name: `one-judge-of-${name}`,
  severity: 'error',
  from: { path: '^core/src/', pathNot: ['answers/judge/', ...others].map((path) => `^core/src/${path}`) },
  to: { path: `^core/src/${model}` },
});

/** Only these files of the server may import a module. All paths are below `server/src`. */
const onlyServerFiles = (name, to, files) => ({
  name,
  severity: 'error',
  from: { path: '^server/src/', pathNot: `^server/src/(${files.join('|')})\\.ts$` },
  to,
});

/** The parts of `readFiles`, which is the command line's only reader of a cluster's files. */
const readerParts = 'read|related-files|state|revision|expand|settings|candidates|entries|long-file';

/** The folders of the core. Each imports only those before it. */
const layers = [
  'base',
  'engines',
  'input',
  'model',
  'workspace',
  'simulator',
  'answers',
  'edits',
  'rules',
  'check',
  'present',
  'generate',
  'commands',
  'editor',
];

module.exports = {
  forbidden: [
    { name: 'no-circular', severity: 'error', from: { path: '/src/' }, to: { circular: true } },
    {
      name: 'no-circular-folders',
      severity: 'error',
      scope: 'folder',
      from: { path: '^core/src/' },
      to: { circular: true },
    },
    {
      name: 'core-knows-nobody',
      severity: 'error',
      from: { path: '^core/src' },
      to: { path: '^(server|extension|tools|samples)/' },
    },
    {
      name: 'core-has-no-node',
      severity: 'error',
      from: { path: '^core/src' },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'network-in-one-file',
      severity: 'error',
      from: { path: '^(server|extension)/src/', pathNot: '^server/src/cli/live/client\\.ts$' },
      to: { dependencyTypes: ['core'], path: '^(node:)?(https?|http2|net|tls|dgram|dns)(/|$)' },
    },
    // A new reader would need the disk. Call `readFiles` instead, or the editor's `Documents`.
    onlyServerFiles('one-reader-of-files', { path: '^(node:)?fs(/|$)|^server/src/files/node-disk' }, [
      `cli/files/(${readerParts}|location|spelling|bounded)`,
      'files/node-disk|lsp/node|git|rule-pages/page-text',
      // These write files, or read what is no cluster: the input of `import`, a baseline, or a certificate.
      'cli/files/(drafts|put|replace|write-new|protected|update-folder|read-named)',
      'cli/(main|terminal|output/deliver|commands/check-baseline|commands/design)',
    ]),
    onlyServerFiles(
      'reader-is-used-whole',
      { path: '^server/src/cli/files/(related-files|revision|settings)\\.ts$' },
      ['cli/files/read'],
    ),
    onlyServerFiles('one-runner-sets-exit-codes', { path: '^server/src/cli/exit\\.ts$' }, [
      'cli/(gate|run|main)',
    ]),
    {
      name: 'one-way-into-the-core',
      severity: 'error',
      from: { path: '^core/src/', pathNot: '^core/src/commands/(library/open|index)\\.ts$' },
      to: { path: '^core/src/commands/library/(pasted|set-keys)\\.ts$' },
    },
    {
      name: 'server-uses-entry-files',
      severity: 'error',
      from: { path: '^server/src' },
      to: { path: '^core/', pathNot: ['^core/src/index\\.ts$', '^core/src/[^/]+/index\\.ts$'] },
    },
    {
      name: 'entry-files-are-for-the-server',
      severity: 'error',
      from: { path: '^core/src' },
      to: { path: '^core/src/[^/]+/index\\.ts$' },
    },
    {
      name: 'server-knows-no-extension',
      severity: 'error',
      from: { path: '^server/src' },
      to: { path: '^extension/' },
    },
    {
      name: 'extension-knows-the-protocol-and-the-reader-only',
      severity: 'error',
      from: { path: '^extension/(src|webview)' },
      to: { path: '^(core|server)/', pathNot: '^server/src/(protocol|files/read-text\\.ts$)' },
    },
    ...layers.map((layer, index) => ({
      name: `${layer}-imports-earlier-folders-only`,
      severity: 'error',
      from: { path: `^core/src/${layer}/` },
      to: { path: '^core/src/', pathNot: `^core/src/(${layers.slice(0, index + 1).join('|')})/` },
    })),
    {
      name: 'ports-know-no-text',
      severity: 'error',
      from: { path: '^core/src/engines/(raft|placement|scheduler)/' },
      to: { path: '^core/src/base/(text|messages|findings)/' },
    },
    {
      name: 'engines-stay-apart',
      severity: 'error',
      from: { path: '^core/src/engines/([^/]+)/', pathNot: '^core/src/engines/elections/' },
      to: { path: '^core/src/engines/', pathNot: '^core/src/engines/$1/' },
    },
    {
      name: 'elections-use-raft-only',
      severity: 'error',
      from: { path: '^core/src/engines/elections/' },
      to: { path: '^core/src/engines/', pathNot: '^core/src/engines/(elections|raft)/' },
    },
    onlyJudgeUses('room', 'model/capacity/room-after'),
    onlyJudgeUses(
      'placed-copies',
      'model/(capacity/(placed-copies|sampled-copies|balance|shares)|mean-shares/spread)',
      'model/(capacity|network)/',
      'model/disks/fills',
    ),
    // `why` plays the checkers to explain their decisions, and takes its marks from the judge.
    onlyJudgeUses('repairs', 'simulator/pd/refill', 'answers/why/(aftermath|hypothesis)'),
    // `survive` prints the figures of each failure, and its hover derives them.
    onlyJudgeUses(
      'quorums',
      'answers/judge/(copies/|damage|healing)',
      'answers/survive/',
      'editor/hover/survival-derivation',
    ),
    // A simulation asks for the load at each of its moments.
    onlyJudgeUses(
      'load',
      'model/capacity/serving-load',
      'model/capacity/',
      'answers/(conditions|simulate)/',
      'simulator/writes/gates',
    ),
    onlyIn('yaml', 'yaml', 'core/src/base/text'),
    onlyIn('toml', 'toml-eslint-parser', 'core/src/base/text'),
    onlyIn('quickselect', 'quickselect', 'core/src/engines/formula'),
    onlyIn('mathjs', 'mathjs', 'core/src/engines/formula'),
    onlyIn('fflate', 'fflate', 'core/src/input/import/rows'),
    onlyIn('csv', 'd3-dsv', 'core/src/input/import/tables'),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    parser: 'swc',
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default'],
    },
  },
};
