import { type Remarked, remarksOf } from '#core/model/results/statements/remark';

/** Returns the `statements` of a result or a verdict, one on each line. With `id`, only those whose id begins with it. */
export function stated(holder: Remarked, id = ''): string {
  return remarksOf(holder)
    .flatMap((one) => (one.id.startsWith(id) ? one.text : []))
    .join('\n');
}
