/**
 * Turns levels and failure domains into readable names. A *part* in this file is a failure domain. It is written as a
 * path of `level=value` steps, such as `zone=z1/host=h1`.
 */

import { bucketPath, hasBucket } from './bucket';

/** Returns a level without its prefix: `zone` for `topology.kubernetes.io/zone`. */
export function levelWord(level: string): string {
  return level.split('/').at(-1) ?? level;
}

/** Writes a level that is an abbreviation in capitals, if it begins the text. `Az` and `azs` would not be recognised. */
export function withAcronym(text: string): string {
  return text.replace(/^(?:az|i?dc)(?= |$)/, (level) => level.toUpperCase());
}

/** Returns a level's name for a sentence. Like `levelWord`, but Kubernetes's `hostname` becomes `host`. */
export function levelName(level: string): string {
  return levelWord(level).replace(/^hostname$/, 'host');
}

/**
 * Matches the slash between two steps of a path. A slash after a dotted prefix does not match, because it belongs to a
 * Kubernetes key such as `topology.kubernetes.io/zone`.
 */
const betweenSteps = /(?<!(?:^|\/)[^/=]*\.[^/=]*)\/(?=(?:[^/=]*\.[^/=]*\/)?[^/=]+=)/;

/** A node with its location: label values by level, in lower case. */
interface Located {
  readonly domains: ReadonlyMap<string, string>;
  /** Tells whether a TiFlash node keeps its data in an S3 bucket, which can fail too. */
  readonly tiflashMode?: string;
}

export interface Naming {
  /**
   * True to put the level before the name, as in `zone z1`. A name such as `zone-a` already has it and stays as it is.
   */
  readonly withLevel?: boolean;
  /** The nodes of the cluster. If given, the enclosing domains are named only if the part's own name is ambiguous. */
  readonly among?: readonly Located[];
}

/**
 * Returns a readable name for a failure domain: `h1 (z1)` for `zone=z1/host=h1`. A bare number includes its level, as
 * in `rack 2`.
 */
export function partName(path: string, { withLevel = false, among }: Naming = {}): string {
  if (path.toLowerCase() === bucketPath && (among === undefined || hasBucket(among))) return 'S3';
  const [finest, ...coarser] = stepsOf(path).reverse();
  if (finest === undefined) return path;
  if (/^link=.+:/.test(path)) return linkTitle(path.slice('link='.length).split(':'));
  const name = stepName(finest, withLevel);
  const enclosingSteps = coarser.filter(
    (step) => among === undefined || hasNamesake(finest, step.level, among),
  );
  return enclosingSteps.length === 0
    ? name
    : `${name} (${enclosingSteps.map((step) => stepName(step, false)).join(', ')})`;
}

/** Returns a link's name for people, such as `east–west`. Names with hyphens get spaces around the dash. */
export function linkTitle(ends: readonly string[]): string {
  return ends.join(ends.some((end) => /[- ]/.test(end)) ? ' – ' : '–');
}

/** Returns the finest level of a failure domain: `host` for `zone=z1/host=h1`. */
export function partLevel(path: string): string | undefined {
  return stepsOf(path).at(-1)?.level;
}

/** Returns the names of the parts in a comma-separated `--fail` value, each once. */
export function partNames(selector: string, naming?: Naming): string[] {
  const paths = selector.split(',').map((path) => path.trim());
  return [...new Set(paths.filter(Boolean).map((path) => partName(path, naming)))];
}

/** Returns a path that calls its machine a host, if that is the answer's word for the level. It is only for names. */
export function calledAs(levelName: string | undefined, path: string): string {
  return levelName === 'host' ? path.replace(/^machine=/, 'host=') : path;
}

interface Step {
  readonly level: string;
  readonly value: string;
}

function stepsOf(path: string): Step[] {
  if (!path.includes('=')) return [];
  return path.split(betweenSteps).map((step) => {
    const equalsIndex = step.indexOf('=');
    return {
      level: step.slice(0, Math.max(0, equalsIndex)).trim(),
      value: step.slice(equalsIndex + 1).trim(),
    };
  });
}

function stepName({ level, value }: Step, withLevel: boolean): string {
  const word = levelName(level);
  const startsWithLevel = value.toLowerCase().startsWith(word.toLowerCase());
  return /^\d+$/.test(value) || (withLevel && !startsWithLevel) ? `${word} ${value}` : value;
}

/**
 * Returns true if the step's value occurs in several domains of the level `coarserLevel`, as a rack `r1` may in each
 * zone.
 */
function hasNamesake({ level, value }: Step, coarserLevel: string, nodes: readonly Located[]): boolean {
  const labelValueOf = ({ domains }: Located, key: string) => domains.get(key.toLowerCase())?.toLowerCase();
  const nodesWithValue = nodes.filter((node) => labelValueOf(node, level) === value.toLowerCase());
  return new Set(nodesWithValue.flatMap((node) => labelValueOf(node, coarserLevel) ?? [])).size > 1;
}
