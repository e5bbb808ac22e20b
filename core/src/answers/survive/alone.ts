import type { Unrendered } from '../../base/messages/rendered';
import { kinds, loneDomains, membersAmong } from '../../model/description/failures/levels';
import { bucketPath, hasBucket } from '../../model/results/bucket';
import type { LoneResult } from '../../model/results/results';
import type { SurvivalModel } from '../judge/model';
import { Classes } from './classes';
import { countedMax, type Judge } from './matrix';

/**
 * Every domain, machine and process by itself, and S3, for a drawing in which each can be chosen. Equivalent ones are judged once; in steps of
 * some milliseconds.
 */
export function* judgingAlone(
  { levels, where, equivalence }: SurvivalModel,
  judge: Judge,
  count?: (failed: Parameters<Judge>[0]) => string,
): Generator<void, Unrendered<LoneResult>[]> {
  const domains = loneDomains(levels, where);
  const classes = new Classes(true);
  for (const domain of domains) {
    const footing = equivalence.footing(domain);
    const counted = count === undefined || domains.length > countedMax ? '' : count([domain]);
    classes.put(`${footing.key} ${counted}`, footing, undefined, 1);
    yield;
  }
  const found: Unrendered<LoneResult>[] = [];
  for (const { example, alike, members } of classes.all()) {
    const judgement = judge(example, alike);
    for (const [domain] of members) {
      if (domain === undefined) continue;
      const ids = kinds.flatMap((kind) => domain[kind].map((index) => where[kind][index]?.id ?? ''));
      found.push({ domains: [domain.path], count: 1, ...judgement, members: ids });
    }
    yield;
  }
  if (hasBucket(where.tiflash)) {
    const nobody = membersAmong(where, []);
    const bucket = [{ ...nobody, path: bucketPath, perhaps: nobody }];
    found.push({ domains: [bucketPath], count: 1, ...judge(bucket, [bucket]), members: [bucketPath] });
  }
  return found;
}
