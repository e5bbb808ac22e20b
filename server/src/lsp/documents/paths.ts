/**
 * This module gives each URI the path by which the core names the file. The core finds a cluster's files by their
 * paths, and an edit names its file by its path. So two files must never share one.
 */

import type { OpenFolders } from './open-folders';

/**
 * Returns the path for a URI: decoded, with `/`, and relative to the workspace folder. With several workspace folders,
 * it is relative to the deepest folder above them all. Any other path is absolute. There is no inverse function. To get
 * a URI, look the path up among the known documents, which keeps the client's spelling.
 */
export function toPath(uri: string, folders: OpenFolders): string {
  const [path, root] = [absolutePathOf(uri), rootOf(folders.map(absolutePathOf))];
  return root !== '' && path.startsWith(`${root}/`) ? path.slice(root.length + 1) : path;
}

function rootOf([first = '', ...others]: readonly string[]): string {
  const parentOf = (folder: string) => folder.slice(0, Math.max(0, folder.lastIndexOf('/')));
  if (others.length === 0) return first;
  let root = parentOf(first);
  while (root !== '' && others.some((folder) => !folder.startsWith(`${root}/`))) root = parentOf(root);
  return root === '/' ? '' : root;
}

/** Returns the decoded path of a URI. It keeps the host and any scheme but `file`, which may be all that differs. */
function absolutePathOf(uri: string): string {
  try {
    const { protocol, host, pathname } = new URL(uri);
    // Clients spell the drive letter of Windows in either case.
    const path = decodeURIComponent(pathname).replace(/^\/[A-Z]:(?=\/|$)/, (drive) => drive.toLowerCase());
    if (protocol === 'file:') return host === '' ? path : `//${host}${path}`;
    // A new document has a bare name, such as `Untitled-1`.
    if (!path.startsWith('/') && host === '') return path;
    return `/${protocol}${host}${path}`;
  } catch {
    return uri;
  }
}
