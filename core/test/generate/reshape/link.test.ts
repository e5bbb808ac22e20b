import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { withEdits } from '#core/commands/compare/versions';
import { editTitle, parseEdit } from '#core/generate/reshape/cluster-edit';
import { edited, filesOf, opened, tryEdits } from './clusters';

/** The zones z1 and z2 are in the region `near`, and z3 is in `far3`. */
const bare = filesOf({ tikv: [1, 1, 1], levels: ['region', 'zone', 'host'] });
const withPlan = (text: string) => [...bare, { path: 'topology.plan.yaml', text }];
const planAfter = (plan: string, ...edits: string[]) =>
  edited(plan === '' ? bare : withPlan(plan), ...edits).find(({ path }) => path.includes('plan'))?.text;

describe('the edit `link`', () => {
  const list = 'network:\n  links:\n';
  const rows = [
    [
      'creates the plan file',
      '',
      'link z2:z1 roundTrip=30ms bandwidth=1Gbps',
      `${list}    - between: [z1, z2]\n      roundTrip: 30 ms\n      bandwidth: 1 Gbit/s\n`,
    ],
    [
      'changes an entry whose ends are in the other order, and keeps its comment',
      `${list}    - between: [z2, z1] # leased\n      roundTrip: 9 ms # measured\n`,
      'link Z1:z2 roundtrip=3 ms, bandwidth=100 Mbit/s',
      `${list}    - between: [z2, z1] # leased\n      roundTrip: 3 ms # measured\n      bandwidth: 100 Mbit/s\n`,
    ],
    [
      'writes a new entry on one line if the last one is',
      `${list}    - { between: [z1, z2], roundTrip: 2 ms }\n`,
      'link near:far3 roundTrip=30ms',
      `${list}    - { between: [z1, z2], roundTrip: 2 ms }\n    - { between: [far3, near], roundTrip: 30 ms }\n`,
    ],
    [
      'finds the entry by another name of the same site',
      'network: { links: [{ between: [near, far3], roundTrip: 2 ms }] }\n',
      'link z3 near roundTrip=30ms',
      'network: { links: [{ between: [near, far3], roundTrip: 30 ms }] }\n',
    ],
    [
      'fills an empty list',
      'network: { zone: 2 ms, links: [] }\n',
      'link z1:z3 roundTrip=30ms',
      'network: { zone: 2 ms, links: [{ between: [z1, z3], roundTrip: 30 ms }] }\n',
    ],
    [
      'removes a figure',
      `${list}    - { between: [z1, z2], roundTrip: 2 ms, bandwidth: 1 Gbit/s }\n`,
      'link z1:z2 bandwidth=none',
      `${list}    - { between: [z1, z2], roundTrip: 2 ms }\n`,
    ],
    [
      'removes an entry with its last figure',
      'network:\n  zone: 2 ms\n  links:\n    - { between: [z1, z2], roundTrip: 2 ms }\n',
      'link z1:z2 roundTrip=none',
      'network:\n  zone: 2 ms\n',
    ],
  ] as const;
  for (const [title, before, edit, after] of rows)
    it(title, () => assert.equal(planAfter(before, edit), after));

  const refusals = [
    ['link z1:z9 roundTrip=3ms', /no site “z9”.*far3, near, z1, z2 and z3/],
    ['link z3:far3 roundTrip=3ms', /the same place/],
    ['link z1 roundTrip=3ms', /two ends of the link, as in `z1:z2`/],
    ['link z1:z2', /Write it as `link A:B/],
    ['link z1:z2 latency=3ms', /Write it as `link A:B/],
    ['link z1:z2 roundTrip=30', /unit/],
    ['link z1:z2 roundTrip=-3ms', /negative/],
  ] as const;
  for (const [edit, said] of refusals)
    it(`refuses ${edit}`, () => {
      const after = tryEdits(bare, [edit]);
      assert.match(after.ok ? '' : render(after.problem, 'en'), said);
    });

  it('says that a cluster with one site has no links', () => {
    const after = tryEdits(filesOf({ tikv: [3], levels: [] }), ['link a:b roundTrip=3ms']);
    assert.match(after.ok ? '' : render(after.problem, 'en'), /only one site/);
  });

  const link = (ends: string) => `    - { between: [${ends}], roundTrip: 2 ms }\n`;
  const followers = [
    ['rename z1 fra', link('Z1, z2') + link('near, far3'), link('fra, z2') + link('near, far3')],
    ['rename near eu', link('z1, z2') + link('near, far3'), link('z1, z2') + link('eu, far3')],
    ['rename z1 no', link('z1, z2'), link('"no", z2')],
    [
      'remove zone=z3',
      link('z1, z3') + link('z1, z2') + link('near, far3') + link('z1, typo'),
      link('z1, z2') + link('z1, typo'),
    ],
  ] as const;
  for (const [edit, before, after] of followers)
    it(`follows ${edit}`, () => assert.equal(planAfter(list + before, edit), list + after));

  it('keeps a zone from taking a name that would widen its link', () => {
    const after = tryEdits(withPlan(list + link('z1, z3')), ['rename z1 near']);
    assert.match(after.ok ? '' : render(after.problem, 'en'), /would join other sites/);
  });

  it('questions a short round trip to a zone that a layout has made far', () => {
    const zones = filesOf({
      tikv: [1, 1, 1],
      levels: ['zone', 'host'],
      plan: list + link('z1, z2') + link('z1, z3'),
    });
    const after = withEdits(opened(zones), ['layout two-cities far=z3'], 'en');
    const caveats = after.ok ? (after.result.caveats ?? []).map((one) => render(one, 'en')) : [];
    assert.deepEqual(
      caveats.flatMap((text) => /^The link (\S+) now joins two regions/.exec(text)?.[1] ?? []),
      ['z1:z3'],
    );
  });

  it('has a title', () => {
    const edit = parseEdit('link east:west roundTrip=30ms bandwidth=none');
    assert.equal(
      edit.ok && render(editTitle(edit.result), 'en'),
      'Link east – west: round trip 30 ms, bandwidth not stated',
    );
  });
});
