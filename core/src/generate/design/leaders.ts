/** Writes the files that keep the leaders of TiKV and PD in the application's zone, and reports the gain in latency. */

import { modelledLatency } from '../../answers/objectives/latency';
import { type Message, message, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { leaderFileNames } from '../../model/description/placement/leader-priorities';
import { widestLevelAmong } from '../../model/network/network';
import type { Design } from '../../model/results/design-result';
import type { InputFile } from '../../workspace/files';
import { describeWritten } from '../new/cluster-files';
import { storeLabel } from '../new/kubernetes-file';
import type { StarterLayout } from '../new/layout';
import { leaderRulesText, leaderScriptText } from '../new/leader-files';
import { levelsOf } from '../new/tiup-file';
import type { Wish } from './wish';

const messages = {
  runScript: tr(
    'Run {script} to keep the leaders in zone {zone}, and connect the application to the TiDB servers there.',
  ),
  crossRegionP99: tr(
    'The application is assumed to be spread across regions, so the p99 latency of its queries is about {p99}. If it runs in one zone, set workload.zone to keep the leaders there.',
  ),
  gain: tr(
    'The p99 latency of queries is then about {near}, instead of {spread} with leaders in every zone.',
  ),
};

/**
 * Returns the placement rules and a script that applies them. The rules put the leader in the application's zone, and
 * voters in the other zones, which can take over after a failure. Of two cities, they keep leaders out of the far one.
 * Otherwise returns no files if the plan has no `workload.zone`, or if the cluster has a single zone.
 * `written` are the files of the cluster.
 */
export function leaderFiles(
  { plan, options }: Wish,
  layout: StarterLayout,
  written: readonly InputFile[],
): InputFile[] {
  const { leaderZone, farRegion } = layout;
  if ((leaderZone ?? farRegion) === undefined) return [];
  const { platform, language } = options;
  const keyOf = (level: string) => (platform === 'tiup' ? level : storeLabel(layout, level));
  const labelOf = (level: string, value: string | undefined) =>
    value === undefined ? undefined : { key: keyOf(level), value };
  const rules = leaderRulesText(
    {
      copies: layout.copies,
      locationLabels: levelsOf(layout).map(keyOf),
      isolationLevel: keyOf(layout.isolation),
      stores: layout.machines
        .filter(({ tikv }) => tikv)
        .map(({ region, zone }) => ({ [keyOf('region')]: region, [keyOf('zone')]: zone })),
      survived: plan.objectives.survive?.value,
    },
    { leader: labelOf('zone', leaderZone), far: labelOf('region', farRegion) },
  );
  const rulesFile = { path: leaderFileNames.rules, text: rules };
  const script = leaderScriptText(describeWritten([...written, rulesFile]), language);
  return [rulesFile, { path: leaderFileNames.script, text: script }];
}

/** Returns the p99 of the cluster with and without the leader rules, or null if the files have no such rules. */
export function leadersOf(files: readonly InputFile[], described: Description): Required<Design>['leaders'] {
  const zone = described.demand.subject.plan?.workload.zone?.value;
  const filesWithoutRules = files.filter(({ path }) => path !== leaderFileNames.rules);
  if (zone === undefined || filesWithoutRules.length === files.length) return null;
  return { zone, p99Ms: p99Of(described), spreadP99Ms: p99Of(describeWritten(filesWithoutRules)) };
}

function p99Of(described: Description): number | null {
  const { p99, use } = modelledLatency(described);
  return p99 === undefined || use === undefined ? null : Number(p99.mid.toPrecision(3));
}

/**
 * Returns notes on how to apply the leader files, and on the latency that they save. If there are no such files and the
 * cluster spans cloud regions, returns a note on its latency instead.
 */
export function leaderNotes({ leaders }: Pick<Design, 'leaders'>, described: Description): Message[] {
  if (!leaders) return crossRegionNotes(described);
  const { zone, p99Ms, spreadP99Ms } = leaders;
  return [
    message(messages.runScript, { script: leaderFileNames.script, zone }),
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

function crossRegionNotes(described: Description): Message[] {
  const isSpread = widestLevelAmong(described.network.leaders.map(({ site }) => site)) === 'region';
  const p99 = isSpread ? p99Of(described) : null;
  return p99 === null ? [] : [message(messages.crossRegionP99, { p99: printDuration(p99, 'exact') })];
}
