/**
 * Names the files that hold what an overlay renders. They exist only in memory. A path such as
 * `prod/kustomization.yaml#db.yaml` lies in the overlay's folder, but differs from that of a patch named `db.yaml`.
 */

const pattern = /^(.*?)([^/]*?(?:\.ya?ml|Kustomization))#(?:[^/#]*#)?([^/]+)$/;

/** `key` tells the layers of one file apart, and is empty for a kustomization. */
export function renderedPath(layerPath: string, key: string, name: string): string {
  return key === '' ? `${layerPath}#${name}` : `${layerPath}#${key}#${name}`;
}

/** Returns the file that the user knows: for a rendered file, that of its overlay. */
export function writtenPath(path: string): string {
  return path.includes('#') ? path.replace(pattern, '$1$2') : path;
}

/** Returns the path that a rendered file would have if it were saved in its overlay's folder. */
export function savedPath(path: string): string {
  return path.includes('#') ? path.replace(pattern, '$1$3') : path;
}

/** Returns what the rendered files of one overlay have in common, or undefined for a user's file. */
export function overlayKeyOf(path: string): string | undefined {
  return writtenPath(path) === path ? undefined : path.slice(0, path.lastIndexOf('#'));
}
