/** Handles `new` when the user gives no number of machines. The search behind `design` then finds that number. */

import { type Message, message, render, type Template, tr } from '../../base/messages/message';
import { toEnd } from '../../base/steps';
import { flowText } from '../../base/text/edit/render';
import type { NodePool } from '../../model/results/design-result';
import type { Headline } from '../../model/results/outcome';
import {
  maxStarterMachines,
  readData,
  readPlatform,
  readSurvival,
  readZones,
  type StarterAnswers,
} from '../new/answers';
import type { NewFiles, StarterOptions } from '../new/begin';
import { defaultTopologyNames } from '../new/files';
import { exampleZone } from '../new/layout';
import { questions } from '../new/questions';
import { defaultCopies } from '../new/wishes';
import { recommendedNewCluster } from './design';
import { designOutcome, doubtsOf, risksOf } from './outcome';
import { readWish } from './wish';

const messages = {
  machines: tr(
    'The QPS decides the number of machines.<cli> Leave out --machines, or add workload.qps to the plan file and run `regionwise size`.</cli>',
  ),
  zones: tr(
    'On Kubernetes, the QPS decides the number of Pods only in three zones or more.<cli> Add --zones 3.</cli>',
  ),
  nothing: tr('No cluster is enough. {what}: {reason}'),
};

/**
 * The files with the verdict on their cluster, or a problem.
 * `flag` is the command-line flag that caused the problem. It is omitted if the message
 * already names the flag.
 */
export type CountedStart =
  | {
      readonly files: NewFiles;
      readonly pools: readonly NodePool[] | undefined;
      readonly outcome: Headline;
      readonly notes: readonly string[];
    }
  | { readonly flag?: string; readonly problem: Message };

/**
 * Returns the files of the recommended design on generic machines. Returns undefined if the caller should ask the usual
 * questions of `new` instead.
 */
export function startFromDesign(
  answers: StarterAnswers & { readonly qps?: string },
  { language, name }: StarterOptions,
): CountedStart | undefined {
  const { qps } = answers;
  // Returns the result for cases in which no design is made. Only a design can use the QPS, so a given QPS is then an
  // error.
  const withoutDesign = (reason: Template) =>
    qps === undefined ? undefined : { flag: 'qps', problem: message(reason) };
  if (answers.machines !== undefined || (answers.data ?? qps) === undefined)
    return withoutDesign(messages.machines);
  // The number of machines is still unknown, so assume the maximum when validating the other answers.
  const machines = { count: maxStarterMachines };
  const platform = readPlatform(answers.platform ?? questions.platform({}).suggested);
  if (!platform.ok) return { flag: 'platform', problem: platform.problem };
  const zones = readZones(answers.zones ?? questions.zones({}).suggested, machines);
  if (!zones.ok) return { flag: 'zones', problem: zones.problem };
  const hasEnoughZones = zones.result.count >= defaultCopies;
  // The search spreads Pods over at least three named zones. In a cluster without these zones, they would stay
  // Pending.
  if (platform.result === 'kubernetes' && !hasEnoughZones) return withoutDesign(messages.zones);
  const survive = readSurvival(answers.survive ?? 'machine', machines, zones.result);
  if (!survive.ok) return { flag: 'survive', problem: survive.problem };
  const data = readData(answers.data ?? questions.data({}).suggested);
  if (!data.ok) return { flag: 'data', problem: data.problem };

  const {
    count,
    given: zoneNames = Array.from({ length: count }, (_, index) => exampleZone(platform.result, index)),
  } = zones.result;
  // Without `sites`, a design uses three zones with example names, so `sites` is needed only for more zones or for
  // given names.
  const needsSites = hasEnoughZones && (count > defaultCopies || zones.result.given !== undefined);
  const planText = needsSites ? `sites: ${flowText(zoneNames.map((zone) => ({ zone })))}\n` : '';
  const wish = readWish(
    { path: 'new.plan.yaml', text: planText },
    {
      language,
      platform: platform.result,
      name: name ?? defaultTopologyNames[platform.result],
      // A design is spread over zones only if it must survive the loss of a zone.
      flags: {
        data: data.result,
        'data-kind': answers['data-kind'],
        qps,
        survive: hasEnoughZones ? 'zone' : 'host',
      },
    },
  );
  if (!wish.ok) return { problem: wish.problem };
  const { found, rejected } = toEnd(recommendedNewCluster(wish.result));
  const [topology, plan] = (found?.files ?? []).map((file) => ({ name: file.path, text: file.text }));
  if (found !== undefined && topology !== undefined && plan !== undefined) {
    const notes = [...risksOf(wish.result, found), ...doubtsOf(found).flatMap(({ texts }) => texts)];
    return {
      files: [topology, plan],
      pools: found.design.pools,
      outcome: designOutcome(wish.result, found),
      notes: [...new Set(notes.map((note) => render(note, language)))],
    };
  }
  const { what = '', reason = '' } = rejected[0] ?? {};
  return { flag: qps === undefined ? 'data' : 'qps', problem: message(messages.nothing, { what, reason }) };
}
