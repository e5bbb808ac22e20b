/** Handles `new` without a number of machines, by letting the search of `design` count them. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { toEnd } from '../../base/steps';
import { flowText } from '../../base/text/edit/render';
import { type Answers, machinesMost, readData, readPlatform, readSurvival, readZones } from '../new/answers';
import type { NewFiles, StarterOptions } from '../new/begin';
import { usualNames } from '../new/files';
import { exampleZone } from '../new/layout';
import { questions } from '../new/questions';
import { replicas } from '../new/wishes';
import { designNewCluster } from './new-cluster';
import { readWish } from './wish';

const messages = {
  machines: tr(
    'The QPS decides the number of machines. Leave out --machines, or add workload.qps to the plan and run `regionwise size`.',
  ),
  zones: tr('On Kubernetes, the QPS decides the number of Pods only in three zones or more. Add --zones 3.'),
  nothing: tr('No cluster is enough. {what}: {reason}'),
};

/** The files, or a problem. If `flag` is absent, the problem's message names the flag itself. */
export type CountedStart =
  | { readonly files: NewFiles }
  | { readonly flag?: string; readonly problem: Message };

/**
 * Returns the cheapest design on generic machines, or undefined if there is nothing to count and `beginCluster`
 * should answer.
 */
export function countedStart(
  answers: Answers & { readonly qps?: string },
  { language, name }: StarterOptions,
): CountedStart | undefined {
  const { qps } = answers;
  const notCounted = (reason: Template) =>
    qps === undefined ? undefined : { flag: 'qps', problem: message(reason) };
  if (answers.machines !== undefined || (answers.data ?? qps) === undefined)
    return notCounted(messages.machines);
  const machines = { count: machinesMost };
  const platform = readPlatform(answers.platform ?? questions.platform({}).suggested);
  if (!platform.ok) return { flag: 'platform', problem: platform.problem };
  const zones = readZones(answers.zones ?? questions.zones({}).suggested, machines);
  if (!zones.ok) return { flag: 'zones', problem: zones.problem };
  const hasZones = zones.result.count >= replicas;
  // The search spreads Pods over named zones. In a cluster without these zones, the Pods would stay Pending.
  if (platform.result === 'kubernetes' && !hasZones) return notCounted(messages.zones);
  const survive = readSurvival(answers.survive ?? 'machine', machines, zones.result);
  if (!survive.ok) return { flag: 'survive', problem: survive.problem };
  const data = readData(answers.data ?? questions.data({}).suggested);
  if (!data.ok) return { flag: 'data', problem: data.problem };

  const { count, given = Array.from({ length: count }, (_, at) => exampleZone(platform.result, at)) } =
    zones.result;
  // Without `sites` there are three zones, and the manifest says that their names are examples.
  const hasSites = hasZones && (count > replicas || zones.result.given !== undefined);
  const text = hasSites ? `sites: ${flowText(given.map((zone) => ({ zone })))}\n` : '';
  const wish = readWish(
    { path: 'new.plan.yaml', text },
    {
      language,
      platform: platform.result,
      name: name ?? usualNames[platform.result],
      // A design is spread over zones only if it must survive the loss of a zone.
      flags: { data: data.result, qps, survive: hasZones ? 'zone' : 'host' },
    },
  );
  if (!wish.ok) return { problem: wish.problem };
  const { found, rejected } = toEnd(designNewCluster(wish.result));
  const [topology, plan] = (found?.files ?? []).map((file) => ({ name: file.path, text: file.text }));
  if (topology !== undefined && plan !== undefined) return { files: [topology, plan] };
  const { what = '', reason = '' } = rejected[0] ?? {};
  return { flag: qps === undefined ? 'data' : 'qps', problem: message(messages.nothing, { what, reason }) };
}
