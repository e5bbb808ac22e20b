import { strict as assert } from 'node:assert';
import { type Drawn, questionOf } from './drawn';
import { contradiction, survives } from './stories';

/** The first host of z1 fails. */
const usual: Drawn = {
  setup: 'plain',
  zones: [2, 2, 2],
  replicas: 3,
  isolation: false,
  usedGb: 250,
  diskGb: [],
  lowSpaceRatio: 0.8,
  setting: '',
  policy: 'none',
  tiflash: { nodes: 0, replicas: 1, diskGb: 4000 },
  level: 'host',
  at: 0,
};

function repairOf(cluster: Partial<Drawn>): string {
  const question = questionOf({ ...usual, ...cluster });
  assert.equal(contradiction(question), undefined);
  const { heals, isBlocked } = survives(question);
  if (isBlocked) return 'blocked';
  return heals ? 'heals' : 'shares a machine';
}

describe('the repair while the last store is Offline', () => {
  const rows: readonly [string, Partial<Drawn>, expected: string, tag?: ' @all'][] = [
    ['it can leave', { zones: [2, 2, 2], isolation: true }, 'heals', ' @all'],
    ['it can leave, and takes the last spare place', { zones: [2, 2] }, 'blocked'],
    [
      'isolation keeps it, so PD never gets to the Down peer',
      { zones: [2, 1, 1], isolation: true },
      'blocked',
    ],
    ['isolation keeps it, and it fails', { zones: [2, 2, 1], isolation: true, at: 4 }, 'blocked', ' @all'],
    [
      'a policy keeps it, and another of its rules loses a replica',
      { zones: [3, 2], policy: 'primary' },
      'heals',
    ],
    [
      'the dump counts replicas for which the policy has no store, and each disk just holds all 784 GiB',
      {
        zones: [2, 1, 1],
        policy: 'primary',
        usedGb: 588,
        diskGb: [1000, 1000, 2000, 2000],
        level: 'zone',
        at: 3,
      },
      'heals',
    ],
    [
      'a policy keeps it, and its neighbour fails',
      { zones: [3, 2], policy: 'primary', at: 3 },
      'blocked',
      ' @all',
    ],
  ];
  for (const [name, cluster, expected, tag = ''] of rows)
    it(`${name}: ${expected}${tag}`, () =>
      assert.equal(repairOf({ setup: 'leaving', ...cluster }), expected));
});

describe('the repair of a large machine in z3, where a policy fills a machine like it in z1', () => {
  const cluster: Partial<Drawn> = {
    setup: 'shared',
    zones: [4, 1, 4],
    replicas: 5,
    policy: 'pinned',
    diskGb: [2000, 1000, 1000, 1000, 1000, 1000, 1000, 2000],
    at: 14,
    hasNoReserve: true,
  };
  // A full disk first forces two copies onto one machine. PD then balances the repaired Regions, and parts them.
  it('428 GB on each store: heals', () => assert.equal(repairOf({ ...cluster, usedGb: 428 }), 'heals'));
});

describe('TiFlash does not change where the copies on TiKV are', () => {
  // z1 has a third of the space, and all disks are nearly full: it holds one copy of each Region.
  const cluster: Partial<Drawn> = {
    setup: 'shared',
    zones: [3, 4],
    usedGb: 560,
    diskGb: [1000, 1000, 1000, 2000, 2000],
    setting: 'schedule.halt-scheduling: true',
    level: 'zone',
  };
  for (const nodes of [0, 4])
    it(`${nodes} TiFlash nodes${nodes === 0 ? ' @all' : ''}`, () =>
      assert.equal(repairOf({ ...cluster, tiflash: { nodes, replicas: 2, diskGb: 4000 } }), 'blocked'));
});
