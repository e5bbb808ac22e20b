/** Detects the TidbClusters of TiDB Operator v1 in a file. */

import type { MapNode, ParsedFile, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { textAt } from '../../../base/text/tree/walk';
import { kindOf, objectsOf } from './kind';

/** Returns the TidbClusters of a YAML document: the document itself, or the items of a Kubernetes `List`. */
export function detectTidbClusters(root: YamlNode | undefined): MapNode[] {
  return objectsOf(root).filter(isTidbCluster);
}

/**
 * Returns whether an object is a TidbCluster. Its `apiVersion` may be missing or half typed, but must not name
 * another API group.
 */
function isTidbCluster(map: MapNode): boolean {
  if (kindOf(map) !== 'TidbCluster') return false;
  const apiVersion = textAt(map, 'apiVersion');
  return (
    apiVersion === undefined || 'pingcap.com/'.startsWith(apiVersion) || apiVersion.startsWith('pingcap.com/')
  );
}

/**
 * Drops the problems that only our parser's limits cause in the objects of other programs, such as a ConfigMap of
 * dashboards in a rendered chart. Kubernetes accepts those objects, and no answer needs them.
 */
export function withoutForeignLimits(file: ParsedFile): ParsedFile {
  const problems = file.problems.filter(({ code, at }) => {
    if (code !== 'yaml/too-large') return true;
    const { from } = absolute(at);
    const place = file.documents.findLast((document) => document.place.from <= from)?.place;
    const text = place === undefined ? '' : file.text.slice(place.from, place.to);
    return !/^kind:/m.test(text) || /^(?:apiVersion:.*pingcap|kind:.*(?:List|TidbCluster))/m.test(text);
  });
  return problems.length === file.problems.length ? file : { ...file, problems };
}
