/**
 * Names the files that hold what an overlay renders. They exist only in memory. A path such as
 * `prod/kustomization.yaml##db.yaml` lies in the overlay's folder, but differs from that of a patch named `db.yaml`.
 */

const pattern = /^(.*\/|)([^/]*?(?:\.ya?ml|\.json|Kustomization))#([^/#]*)#([^/]+)$/i;

/** `written` is the file that stands for it. `key` tells the overlays of one folder apart, and is empty for a kustomization. */
export function renderedPath(written: string, key: string, name: string): string {
  return `${written}#${key}#${name}`;
}

/** Returns the file that the user knows. For a rendered file, that is its manifest in the overlay's folder, or else the overlay's file. */
export function writtenPath(path: string): string {
  return path.includes('#') ? path.replace(pattern, '$1$2') : path;
}

/** Returns the path that a rendered file would have if it were saved in its overlay's folder. */
export function savedPath(path: string): string {
  return path.includes('#') ? path.replace(pattern, '$1$4') : path;
}

/** Returns what the rendered files of one overlay have in common, or undefined for a user's file. */
export function overlayKeyOf(path: string): string | undefined {
  return writtenPath(path) === path ? undefined : path.replace(pattern, '$1#$3');
}
