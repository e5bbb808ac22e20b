/** Levels and domains as people call them. */

import { bucketPath, hasBucket } from './bucket';

/** `topology.kubernetes.io/zone` is a zone. */
export function levelWord(level: string): string {
  return level.split('/').at(-1) ?? level;
}

/** The same for a sentence: Kubernetes's `hostname` is a host. */
export function levelName(level: string): string {
  return levelWord(level).replace(/^hostname$/, 'host');
}

/** Between two steps of a path. The keys of Kubernetes hold a slash, behind a prefix with a dot. */
const betweenSteps = /(?<!(?:^|\/)[^/=]*\.[^/=]*)\/(?=(?:[^/=]*\.[^/=]*\/)?[^/=]+=)/;

/** Where a node stands, by the levels in lower case. */
interface Located {
  readonly domains: ReadonlyMap<string, string>;
  readonly tiflashMode?: string;
}

export interface Naming {
  /** Puts the level before a name that does not begin with it: `zone z1`, but `zone-a`. */
  readonly withLevel?: boolean;
  /** The nodes of the cluster. With them, the places around a part are named only where it has a namesake. */
  readonly among?: readonly Located[];
}

/** A failure domain as people say it: `h1 (z1)` for `zone=z1/host=h1`. A number alone names nothing, so it is `rack 2`. */
export function partName(path: string, { withLevel = false, among }: Naming = {}): string {
  if (path.toLowerCase() === bucketPath && (among === undefined || hasBucket(among))) return 'S3';
  const [finest, ...coarser] = stepsOf(path).reverse();
  if (finest === undefined) return path;
  const name = stepName(finest, withLevel);
  const around = coarser.filter((step) => among === undefined || hasNamesake(finest, step.level, among));
  return around.length === 0 ? name : `${name} (${around.map((step) => stepName(step, false)).join(', ')})`;
}

/** Returns the finest level of a failure domain: `host` for `zone=z1/host=h1`. */
export function partLevel(path: string): string | undefined {
  return stepsOf(path).at(-1)?.level;
}

/** The names of the parts that `--fail` lists with commas, each once. */
export function partNames(selector: string, naming?: Naming): string[] {
  const paths = selector.split(',').map((path) => path.trim());
  return [...new Set(paths.filter(Boolean).map((path) => partName(path, naming)))];
}

interface Step {
  readonly level: string;
  readonly value: string;
}

function stepsOf(path: string): Step[] {
  if (!path.includes('=')) return [];
  return path.split(betweenSteps).map((step) => {
    const at = step.indexOf('=');
    return { level: step.slice(0, Math.max(0, at)).trim(), value: step.slice(at + 1).trim() };
  });
}

function stepName({ level, value }: Step, withLevel: boolean): string {
  const word = levelName(level);
  const hasLevel = value.toLowerCase().startsWith(word.toLowerCase());
  return /^\d+$/.test(value) || (withLevel && !hasLevel) ? `${word} ${value}` : value;
}

/** Whether the name is in use in several domains of a coarser level. */
function hasNamesake({ level, value }: Step, coarser: string, nodes: readonly Located[]): boolean {
  const at = ({ domains }: Located, key: string) => domains.get(key.toLowerCase())?.toLowerCase();
  const named = nodes.filter((node) => at(node, level) === value.toLowerCase());
  return new Set(named.flatMap((node) => at(node, coarser) ?? [])).size > 1;
}
