import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { ruleContext } from '#core/rules/context';
import { slowLink } from '#core/rules/dr-auto-sync/slow-link';
import { farMember } from '#core/rules/pd/far-member';
import { p99TooLow } from '#core/rules/plan/p99-too-low';
import type { Rule } from '#core/rules/rule';
import { openWorkspace } from '#core/workspace/workspace';
import { type Sited, sitedFiles } from '../model/network/sited';

const sites = ['east/z1', 'east/z2', 'west/z3'];
const rules = [
  ['voter', 2, 'z1', 'z2'],
  ['follower', 1, 'z3'],
] as const;
const dr = ['label-key: region', 'primary: east', 'dr: west'].map(
  (one) => `replication-mode.dr-auto-sync.${one}`,
);
const pd = ['replication-mode.replication-mode: dr-auto-sync', ...dr];
const link = (between: string, figure: string) =>
  `network: { links: [{ between: [${between}], ${figure} }] }`;
const objective = 'objectives: { p99: 20 ms }\nnetwork: { region: 30 ms }';

describe('the rules on distances', () => {
  // biome-ignore format: a table
  const rows: readonly (readonly [title: string, Rule, Sited, expected: RegExp])[] = [
    ['reads the round trip between regions', slowLink, { sites, pd, plan: 'network: { region: 25 ms }' }, /^A round trip of 25 ms[^\n]*$/],
    ['reads the bandwidth of a link', slowLink, { sites, pd, plan: link('east, west', 'bandwidth: 1 Gbit/s') }, /^A bandwidth of/],
    ['ignores a link within one centre', slowLink, { sites, pd, plan: link('z1, z2', 'roundTrip: 5 ms') }, /^$/],
    ['ignores an assumed round trip', slowLink, { sites, pd }, /^$/],
    // 1.5 timestamps of 30 ms, two trips of 0.6 ms to the leader, and 1 ms to the majority.
    ['reports a known far leader', farMember, { sites, rules, pdLeader: 'z3' }, /is in z3, so a write waits 47 ms/],
    ['accepts a near leader', farMember, { sites, rules, pdLeader: 'z1' }, /^$/],
    ['accepts any leader in zones that are 1 ms apart', farMember, { sites: ['z1', 'z2', 'z3'], rules, pdLeader: 'z3' }, /^$/],
    ['accepts a majority in one region', p99TooLow, { sites, rules, plan: objective }, /^$/],
    ['counts the other centre of DR auto-sync', p99TooLow, { sites, rules, pd, plan: objective }, /less than 30 ms/],
    ['counts a known far leader of PD', p99TooLow, { sites, rules, pdLeader: 'z3', plan: objective }, /less than 30 ms/],
  ];
  for (const [title, rule, sited, expected] of rows)
    it(`${rule.code} ${title}`, () => {
      const { clusters, plans } = openWorkspace(sitedFiles(sited), {});
      const [cluster] = clusters;
      assert.ok(cluster);
      const found = [...rule.check(cluster, ruleContext(cluster, clusters, plans.get(cluster)))];
      assert.match(
        found.map(({ template, args = {} }) => render({ template, args }, 'en')).join('\n'),
        expected,
      );
    });
});
