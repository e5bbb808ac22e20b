/** Levels and domains as people call them. */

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

/** `h1 (z1)` for `zone=z1/host=h1`: the finest name, the coarser ones behind it. */
export function shortName(path: string): string {
  const values = path.split(betweenSteps).map((step) => step.slice(step.indexOf('=') + 1));
  const [finest = path, ...coarser] = values.reverse();
  return coarser.length === 0 ? finest : `${finest} (${coarser.join(', ')})`;
}

/** `host h1 (z1)` for `zone=z1/host=h1`. */
export function domainName(path: string): string {
  const [level = ''] = path.split(betweenSteps).at(-1)?.split('=') ?? [];
  return path.includes('=') ? `${levelName(level)} ${shortName(path)}` : path;
}
