/** The law of the edits, on drawn clusters in every style of YAML, with up to four drawn edits. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import { randomStream } from '#core/base/random';
import { toEnd } from '#core/base/steps';
import { comparingVersions } from '#core/commands/compare/compare';
import { editedVersion, withEdits } from '#core/commands/compare/versions';
import { weaknessCodes } from '#core/generate/reshape/reshape';
import { check, survive } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { restyled } from '../../check/styles/restyle';
import { size } from '../../lazy-size/library';
import {
  describedIn,
  edited,
  filesOf,
  opened,
  type Shape,
  sample,
  threeZones,
  tryEdits,
  usualPlan,
} from './clusters';

const language = 'en';

const shapes: fc.Arbitrary<Shape> = fc
  .record({
    tikv: fc.constantFrom([3], [4], [2, 2], [1, 1, 1], [2, 2, 2], [3, 2, 2], [1, 2, 1, 2]),
    levels: fc.constantFrom<readonly string[]>(
      [],
      [],
      ['host'],
      ['zone', 'host'],
      ['zone', 'host'],
      ['zone', 'rack', 'host'],
      ['region', 'zone', 'host'],
    ),
    isIsolated: fc.boolean(),
    storesPerMachine: fc.constantFrom(1, 1, 2),
    isShared: fc.boolean(),
    hasTiflash: fc.boolean(),
    isExplicit: fc.boolean(),
    plan: fc.constantFrom(
      undefined,
      usualPlan,
      `${usualPlan}prices: { list: aws }\nobserved: { storeUsed: 200 GB, tikvCpu: 10 % }\n`,
    ),
  })
  .map(({ isIsolated, ...shape }) => ({
    ...shape,
    isolation: isIsolated && shape.levels.includes('zone') && shape.tikv.length >= 3 ? 'zone' : undefined,
  }));

const styles = fc.record({
  anchors: fc.boolean(),
  merges: fc.boolean(),
  flow: fc.constantFrom(0, 0, 0.3, 1),
  comments: fc.boolean(),
  crlf: fc.boolean(),
  documents: fc.constant(false),
  json: fc.constantFrom(false, false, false, false, true),
});

const zone = fc.integer({ min: 1, max: 4 }).map((number) => `zone=z${number}`);
const domain = fc.oneof(
  zone,
  fc.constantFrom(
    'machine=10.0.1.1',
    'machine=10.0.1.101',
    'machine=10.0.2.111',
    'store=10.0.2.1:20160',
    'pd=10.0.1.1:2379',
  ),
);
const machines = fc.oneof(domain, fc.constantFrom('all', 'tikv', 'tikv', 'pd', 'tidb', 'tiflash'));
const edits = fc.oneof(
  fc
    .tuple(machines, fc.constantFrom('zone=z2', 'zone=z1,z2,z3', 'zone=z1,z2,z3 rack=r0,r1', 'rack=1'))
    .map((words) => `place ${words.join(' ')}`),
  fc
    .tuple(
      machines,
      fc.constantFrom('', '', 'count=3', 'count=7'),
      fc.subarray(['cpu=48', 'memory=192GiB', 'disk=3TB']),
    )
    .map((words) => `replace ${words.flat().join(' ')}`),
  fc
    .constantFrom('', 'write=1 compute=3')
    .map((counts) => `tiflash-s3 bucket=lake endpoint=https://s3.example.com ${counts}`),
  fc.constantFrom('1 tikv', '3 tikv', '1 tidb', '1 pd', '1 tikv zone=z1').map((nodes) => `remove ${nodes}`),
  fc.constantFrom('z1 east-1', 'z2 007', 'new-tikv-1.invalid 10.0.9.9').map((names) => `rename ${names}`),
  fc
    .tuple(
      fc.integer({ min: 1, max: 3 }),
      fc.constantFrom('tikv', 'tidb', 'pd', 'tiflash', 'tiproxy', 'ticdc'),
      fc.oneof(zone, fc.constant('')),
    )
    .map((words) => `add ${words.join(' ')}`),
  domain.map((one) => `remove ${one}`),
  fc.tuple(domain, fc.oneof(zone, fc.constant('rack=r0'))).map((words) => `move ${words.join(' ')}`),
  fc.constantFrom(1, 3, 5).map((count) => `replicas ${count}`),
  zone.map((one) => `leaders ${one}`),
  fc.constantFrom(2, 3).map((count) => `racks ${count}`),
  fc.constantFrom(1, 2, 3).map((count) => `stores-per-machine ${count}`),
  fc
    .constantFrom('three-zones', 'three-regions', 'two-cities', 'two-cities far=z3')
    .map((name) => `layout ${name}`),
  fc.constantFrom('workload.data=2TB', 'workload.qps=20k', 'hardware.tikv.cpu=16').map((one) => `set ${one}`),
);

const manifests = fc.constantFrom('kubernetes', 'operator-v2', 'disaggregated-kubernetes');
const manifestEdits = edits.filter((edit) =>
  /^((add|remove) \d \w+ ?$|replicas|set|layout three-zones)/.test(edit),
);

const drawsOf = (shape: fc.Arbitrary<Shape | string>, edit: fc.Arbitrary<string>) =>
  fc.record({ shape, style: styles, seed: fc.nat(), edits: fc.array(edit, { minLength: 1, maxLength: 4 }) });
const draws = fc.oneof(
  { weight: 5, arbitrary: drawsOf(shapes, edits) },
  { weight: 1, arbitrary: drawsOf(manifests, manifestEdits) },
);
type Drawn = typeof draws extends fc.Arbitrary<infer Value> ? Value : never;

/** The reasons for which a drawn edit may be refused. Any other is a fault. */
const fairRefusals =
  /has no |is not a (kind|location)|no location labels|at least one|has the level|no nodes outside|there already|far city|replicas need \d+ TiKV, but|can never be placed|replicas need|a TiKV of its own|number of PD alone|on S3 already|neither a placeholder|manifests have no/;

/** Returns the files in their style, and those of the drawn edits that can be made one after the other. */
function prepared({ shape, style, seed, edits: wanted }: Drawn) {
  const random = randomStream(seed, 'style');
  // The output of kubectl stays with today's cluster, and is not among the edited files.
  const editable =
    typeof shape === 'string' ? sample(shape).filter(({ path }) => path !== 'nodes.json') : filesOf(shape);
  const files = editable.map(({ path, text }) => ({
    path,
    text: restyled(text, style, () => random.unit()),
  }));
  const made: string[] = [];
  let after: InputFile[] = files;
  for (const edit of wanted) {
    const result = tryEdits(files, [...made, edit]);
    if (result.ok) {
      made.push(edit);
      keepsItsPromise(edit, after, result.result);
      after = result.result;
    } else {
      const problem = render(result.problem, language);
      const hasAliases = files.some(({ text }) => /\*a\d/.test(text));
      // An earlier edit may have emptied or renamed the zone.
      const isZoneEmpty =
        problem.includes('No TiKV is known to be in zone=z1') &&
        !describedIn(after).nodes.some(
          ({ role, labels }) => role === 'tikv' && labels.some(({ value }) => value === 'z1'),
        );
      assert.ok(
        fairRefusals.test(problem) || isZoneEmpty || (hasAliases && /anchor|alias/.test(problem)),
        problem,
      );
    }
  }
  return { files, made, after };
}

/** Asserts that `place` keeps the nodes, and that `replace` keeps the number of PD, and without a count that of each role. */
function keepsItsPromise(edit: string, ...versions: readonly InputFile[][]): void {
  if (!/^(re)?place /.test(edit)) return;
  const [before, after] = versions.map((files) =>
    describedIn(files)
      .nodes.filter(({ role }) => role === 'pd' || !edit.includes('count='))
      .map(({ id, role }) => (edit.startsWith('place') ? id : role))
      .sort(),
  );
  assert.deepEqual(after, before, edit);
}

function errorsOf(files: readonly InputFile[]): string[] {
  const checked = check(files);
  assert.ok(checked.ok);
  return checked.result.files.flatMap(({ findings }) =>
    findings.flatMap(({ severity, code }) => (severity === 'error' ? code : [])),
  );
}

function keepsTheFiles(drawn: Drawn): void {
  const { files, made, after } = prepared(drawn);
  const known = [...errorsOf(files), ...weaknessCodes];
  assert.deepEqual(
    errorsOf(after).filter((code) => !known.includes(code)),
    [],
  );
  // A comment goes only with the node or the machine that it is about.
  const ids = new Set(describedIn(after).nodes.map(({ id }) => id));
  const removesNodes =
    describedIn(files).nodes.some(({ id }) => !ids.has(id)) ||
    made.some((edit) => /^(remove|move|layout|replace|tiflash-s3)/.test(edit));
  for (const { path, text } of files) {
    const newText = after.find((file) => file.path === path)?.text ?? '';
    const lost = (text.match(/# at \S*/g) ?? []).filter(
      (comment) => !newText.includes(comment) && !(removesNodes && /_servers\[|\/hosts\//.test(comment)),
    );
    assert.deepEqual(lost, []);
    assert.equal(/(?<!\r)\n/.test(newText), !text.includes('\r\n'), 'the line ends stay');
  }
}

function agreesWithTheCommands(drawn: Drawn): void {
  const { files, made, after } = prepared(drawn);
  const today = opened(files);
  const proposal = withEdits(today, made, language);
  assert.ok(proposal.ok);
  const version = editedVersion(today, proposal.result, made, language);
  const { result } = toEnd(
    comparingVersions('', { ok: true, result: today }, [version], { language }, 'figures'),
  );
  const option = result.options[1];
  const [survived, sized] = [survive(after), size(after)];
  assert.ok(option && survived.ok && sized.ok);
  const survivesLevel = ({ failures }: (typeof survived.result.levels)[number]) =>
    failures.every(
      ({ domains, unavailable, service }) => domains.length > 1 || (unavailable === 0 && service.ok),
    );
  for (const level of survived.result.levels) {
    const status: string | undefined = option.survives.find((one) => one.level === level.level)?.status;
    if (status !== 'unknown') assert.equal(status === 'ok', survivesLevel(level), level.level);
  }
  assert.deepEqual(
    {
      replicas: option.replicas,
      stores: option.nodes.find(({ component }) => component === 'tikv')?.count,
      cost: option.costPerMonth,
      writeMs: option.writeMs?.mid,
      errors: option.errors,
    },
    {
      replicas: survived.result.replicas,
      stores: sized.result.needs.find(({ component }) => component === 'tikv')?.present,
      cost: sized.result.costPerMonth,
      writeMs: sized.result.figures.find(({ name }) => name === 'latency.writeP99')?.value,
      errors: errorsOf(after).length,
    },
  );
}

const example: Drawn = {
  shape: threeZones,
  style: {
    anchors: true,
    merges: true,
    flow: 0.3,
    comments: true,
    crlf: true,
    documents: false,
    json: false,
  },
  seed: 1,
  edits: ['add 1 tidb zone=z1', 'replace machine=10.0.1.1 cpu=48'],
};

describe('edits of a cluster', function () {
  this.timeout(0);
  it('let a write in two cities commit in the near one, and not in three regions', () => {
    const writeMs = (edit: string) => {
      const answer = size(edited(filesOf(threeZones), edit));
      const figures = answer.ok ? answer.result.figures : [];
      return figures.find(({ name }) => name === 'latency.writeP99')?.value ?? Number.NaN;
    };
    assert.ok(writeMs('layout two-cities') < writeMs('layout three-regions'));
  });
  it('add no error, and keep the comments and the line ends', () =>
    fc.assert(fc.property(draws, keepsTheFiles), { ...costlyRuns(100, 3), examples: [[example]] }));
  it('give a table that equals the answers of the other commands for the written files', () =>
    fc.assert(fc.property(draws, agreesWithTheCommands), { ...costlyRuns(40, 2), examples: [[example]] }));
});
