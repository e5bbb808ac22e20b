/** Finds the lines of the settings that can decide an election or a repair, so that a report can link to them. */

import { absolute } from '../base/text/tree/place';
import type { Analysis } from '../check/analyse';
import type { Cluster } from '../input/cluster/cluster';
import { componentMaps } from '../input/config/component-maps';
import { configEntries } from '../input/formats/keys';
import type { SettingPlace } from '../model/results/report';
import { writtenPlaces } from '../workspace/kustomize/rendered-files';

/** Returns one place for each such setting in the files. A shared value is preferred to that of one instance. */
export function settingPlaces(
  cluster: Cluster,
  { lines, files }: Pick<Analysis, 'lines' | 'files'>,
): SettingPlace[] {
  return (['pd', 'tikv'] as const).flatMap((component) => {
    const entries = componentMaps(cluster, component)
      .flatMap((map) => configEntries(map))
      .filter(({ key }) => /^(?:schedule|replication|raftstore)\./.test(key));
    return [...new Map(entries.map(({ key, pair }) => [key, pair.key]))].flatMap(([key, rendered]) => {
      const [place] = writtenPlaces(rendered, files);
      const { path } = place.block;
      const at = lines.get(path)?.position(absolute(place).from);
      return at ? { component, key, path, at } : [];
    });
  });
}
