import type { Language } from '../../base/messages/message';
import type { MapNode, ParsedFile, Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { asMap } from '../../base/text/tree/walk';
import type { Analysis } from '../../check/analyse';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { writtenPlaces } from '../../workspace/kustomize/rendered-files';
import { clusterAt } from '../context/context-at';
import { placeIn } from '../context/in-file';
import { containsOffset } from '../context/path-at';

/** The context of a hover: the file, and the cluster under the pointer. */
export interface HoverContext {
  readonly parsed: ParsedFile;
  readonly cluster: Cluster | undefined;
  readonly plan: Plan | undefined;
  /** The map that holds the sections of a topology. */
  readonly topology: MapNode | undefined;
  readonly language: Language;
  /** Returns the line number of a place in its file, starting at 1. */
  readonly lineOf: (place: Place) => number;
  /** Returns true if the file has what a place of the cluster covers at the offset. */
  readonly isHovered: (place: Place) => boolean;
  /** Returns true if a value of the cluster is written at this node of the file. */
  readonly isWrittenAt: (value: Place, node: Place | undefined) => boolean;
}

/** Returns the hover context at an offset of a file, or undefined if the file is not in the analysis. */
export function hoverContextAt(
  analysis: Analysis,
  path: string,
  offset: number,
  language: Language,
): HoverContext | undefined {
  const file = analysis.files.find((candidate) => candidate.path === path);
  if (file === undefined) return undefined;
  const { cluster, plan } = clusterAt(analysis, path, offset);
  return {
    parsed: file.parsed,
    cluster,
    plan,
    topology: cluster?.kind.startsWith('tiup') ? asMap(cluster.root) : undefined,
    language,
    lineOf: (place) => {
      const [at] = writtenPlaces(place, analysis.files);
      return (analysis.lines.get(at.block.path)?.position(absolute(at).from).line ?? 0) + 1;
    },
    isWrittenAt: (value, node) => {
      const [at] = writtenPlaces(value, analysis.files);
      return at.block.path === path && node !== undefined && absolute(at).from === absolute(node).from;
    },
    isHovered: (place) => {
      const written = placeIn(path, place, analysis);
      return written !== undefined && containsOffset(written, offset);
    },
  };
}
