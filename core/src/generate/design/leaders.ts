/** Writes the files that keep the leaders of TiKV and PD in the application's zone, and reports the gain in latency. */

import type { ClusterAccess } from '../../answers/actions/action';
import { execInPdPod, pdCommand } from '../../answers/actions/pd-ctl';
import { setupLines } from '../../answers/actions/setup';
import { modelledLatency } from '../../answers/objectives/latency';
import { type Message, message, render, tr } from '../../base/messages/message';
import { rendered, type Words } from '../../base/messages/rendered';
import { printDuration } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import { widestLevel } from '../../model/sizing/round-trips';
import type { InputFile } from '../../workspace/files';
import { describeWritten } from '../new/cluster-files';
import { storeLabel } from '../new/kubernetes-file';
import type { Layout } from '../new/layout';
import type { Wish } from './wish';

const messages = {
  purpose: tr(
    'Keeps the leaders of TiKV and PD in {zone}. Run it once, in this folder, when the cluster is up.',
  ),
  tiup: tr('First set PD to the ADDRESS:PORT of a PD in {zone}.'),
  kubernetes: tr(
    'First set PD to the name of a PD Pod in {zone}. `kubectl get pods -n tidb -o wide` shows their Nodes.',
  ),
  runScript: tr(
    'Run {script} to keep the leaders in {zone}, and connect the application to the TiDB servers there.',
  ),
  crossRegionP99: tr(
    'Across regions, the p99 is about {p99}. If the application runs in one zone, name it in workload.zone to keep the leaders there.',
  ),
  trip: tr('Every write waits for another region, at least {trip} (network.region).'),
  gain: tr('The p99 is then about {near}. With leaders in every zone it is about {spread}.'),
};

const fileNames = { rules: 'leaders.json', script: 'leaders.sh' } as const;

/**
 * Returns the placement rules and a script that applies them. The rules put the leader in the application's zone, and
 * voters in the other zones, which can take over after a failure. Returns no files if the plan has no `workload.zone`,
 * or if the cluster has a single zone.
 */
export function leaderFiles({ plan, options }: Wish, layout: Layout): InputFile[] {
  // The layout lists the application's zone first.
  const zone = plan.workload.zone && layout.hasZones ? layout.zones[0] : undefined;
  if (zone === undefined) return [];
  const { platform, language } = options;
  const labelKeyOf = (level: string) => (platform === 'tiup' ? level : storeLabel(layout, level));
  const region = layout.machines[0]?.region;
  const rule = (id: string, role: string, count: number, key: string, op: string, value: string) => ({
    group_id: 'pd',
    id,
    start_key: '',
    end_key: '',
    role,
    count,
    label_constraints: [{ key: labelKeyOf(key), op, values: [value] }],
    location_labels: [...(region === undefined ? [] : ['region']), 'zone', 'host'].map(labelKeyOf),
    isolation_level: labelKeyOf(layout.isolation),
  });
  // To survive the loss of a cloud region, the other voters must be outside the leader's region, not only its zone.
  const excludedRegion = plan.objectives.survive?.value.endsWith('region') ? region : undefined;
  const rules = [
    rule('leader', 'leader', 1, 'zone', 'in', zone),
    // This rule replaces PD's own rule named `default`.
    rule(
      'default',
      'voter',
      layout.copies - 1,
      excludedRegion === undefined ? 'zone' : 'region',
      'notIn',
      excludedRegion ?? zone,
    ),
  ];
  const access = { platform, cluster: 'tidb', namespace: 'tidb', version: layout.version };
  const commands = commandsOf(access);
  const script = [
    '#!/bin/sh',
    ...[messages.purpose, messages[platform]].map((one) => `# ${render(message(one, { zone }), language)}`),
    'set -e',
    ...rendered<Words[]>(setupLines({ commands, access }), language),
    ...commands,
  ];
  return [
    { path: fileNames.rules, text: `${JSON.stringify(rules, null, 2)}\n` },
    { path: fileNames.script, text: `${script.join('\n')}\n` },
  ];
}

/**
 * Returns the script's commands: they save the rules, and raise the leader priority of the PD member in `$PD`. TiUP
 * names a member `pd-ADDRESS-PORT`, and TiDB Operator names it after its Pod.
 */
function commandsOf(access: ClusterAccess): string[] {
  const isPod = access.platform === 'kubernetes';
  const file = `${isPod ? '/tmp/' : ''}${fileNames.rules}`;
  return [
    ...(isPod ? [`${execInPdPod(access, ' -i')} sh -c 'cat > ${file}' < ${fileNames.rules}`] : []),
    pdCommand(`config placement-rules save --in=${file}`),
    pdCommand(`member leader_priority ${isPod ? '"$PD"' : `"pd-\${PD%:*}-\${PD##*:}"`} 5`),
  ];
}

/** Returns the p99 of the cluster with and without the leader rules, or null if the files have no such rules. */
export function leadersOf(files: readonly InputFile[], cluster: Description): Required<Design>['leaders'] {
  const zone = cluster.demand.subject.plan?.workload.zone?.value;
  const filesWithoutRules = files.filter(({ path }) => path !== fileNames.rules);
  if (zone === undefined || filesWithoutRules.length === files.length) return null;
  return { zone, p99Ms: p99Of(cluster), spreadP99Ms: p99Of(describeWritten(filesWithoutRules)) };
}

function p99Of(cluster: Description): number | null {
  const { p99, use } = modelledLatency(cluster);
  return p99 === undefined || use === undefined ? null : Number(p99.mid.toPrecision(3));
}

/**
 * Returns notes on how to apply the leader files, and on the latency that they save. If there are no such files and the
 * cluster spans cloud regions, returns a note on its latency instead.
 */
export function leaderNotes({ leaders }: Pick<Design, 'leaders'>, cluster: Description): Message[] {
  if (!leaders) return widestLevel(cluster.demand.subject) === 'region' ? [crossRegionNote(cluster)] : [];
  const { zone, p99Ms, spreadP99Ms } = leaders;
  return [
    message(messages.runScript, { script: fileNames.script, zone }),
    ...(p99Ms === null || spreadP99Ms === null
      ? []
      : [
          message(messages.gain, {
            near: printDuration(p99Ms, 'exact'),
            spread: printDuration(spreadP99Ms, 'exact'),
          }),
        ]),
  ];
}

function crossRegionNote(cluster: Description): Message {
  const p99 = p99Of(cluster);
  return p99 === null
    ? message(messages.trip, {
        trip: printDuration(cluster.demand.sheet.value('widest_trip')?.mid ?? 0, 'exact'),
      })
    : message(messages.crossRegionP99, { p99: printDuration(p99, 'exact') });
}
