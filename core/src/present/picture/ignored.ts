/** Finds the zones and cities of a picture that PD ignores, and says what follows from that. */

import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { mainCopiesOf } from '../../model/capacity/places/main-copies';
import { voterCount } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { levelWord, withAcronym } from '../../model/results/names';
import { statusMarks } from '../../model/results/outcome';
import { instancesIn, type TopologyNode } from '../../model/results/picture/topology';

const messages = {
  ignored: tr('PD ignores these {level}s when it places replicas.'),
  together: tr('PD ignores these {level}s, so all {count} replicas of a Region can be in one of them.'),
};

/** Returns a warning for each level of `sites` that neither `location-labels` nor a placement rule uses. */
export function ignoredLevels(
  sites: readonly TopologyNode[],
  described: Description,
  language: Language,
): Map<string, string> {
  const { levels, standings, classes } = described;
  if (standings.locationLabels === 'unknown') return new Map();
  const rules = classes[0]?.rules ?? [];
  const count = voterCount(rules);
  // Any other label could keep the replicas apart by chance.
  const placesAnywhere = rules.every(
    (rule) => rule.locationLabels.length + rule.labelConstraints.length === 0,
  );
  const fitsAll = (site: TopologyNode) =>
    instancesIn(site).filter(({ role }) => role === 'tikv').length >= count;
  const unlisted = sites.filter(({ kind, level }) => kind === 'label' && !levels.includes(level));
  return new Map(
    [...groupBy(unlisted, ({ level }) => level)]
      .filter(([level]) => mainCopiesOf(described, level).size === 0)
      .map(([level, ofLevel]) => {
        const text =
          count > 1 && placesAnywhere && ofLevel.some(fitsAll) ? messages.together : messages.ignored;
        return [
          level,
          `${statusMarks.warning} ${formatIn(language)(text, { level: withAcronym(levelWord(level)), count })}`,
        ];
      }),
  );
}
