import type { Host } from '../host';

/** Starts watching a folder. Returns a function that stops watching, or undefined if the folder cannot be watched. */
export type WatchFolder = NonNullable<Host['watchFolder']>;

/** The debounce delay. A program may write a file in several steps, and the file should be read only once. */
const debounceMs = 50;

/**
 * Watches the folders of the files that open documents depend on, such as plans and dumps. The server does this
 * itself, because most editors watch no files, or only those inside the workspace.
 */
export class Watchers {
  /**
   * The function that stops each watcher, by folder URI. It is undefined for a folder that cannot be watched, such as
   * a missing one.
   */
  private readonly stopByFolder = new Map<string, (() => void) | undefined>();
  /** The URIs of the changed files that have not been reported yet. */
  private readonly changedUris = new Set<string>();

  constructor(
    private readonly host: Host,
    private readonly watchFolder: WatchFolder,
    /** Called with the URIs of files that were changed, created or deleted. */
    private readonly onChanged: (uris: readonly string[]) => void,
  ) {}

  /** Watches exactly these folders. Returns the folders that were not watched before. */
  watchOnly(folders: ReadonlySet<string>): string[] {
    // Also drop the folders that could not be watched, so that they are tried again below.
    for (const [folder, stop] of this.stopByFolder) {
      if (!folders.has(folder) || stop === undefined) this.stopWatching(folder);
    }
    const newFolders = [...folders].filter((folder) => !this.stopByFolder.has(folder));
    for (const folder of newFolders)
      this.stopByFolder.set(
        folder,
        this.watchFolder(folder, (uri) => this.recordChange(uri)),
      );
    return newFolders.filter((folder) => this.stopByFolder.get(folder) !== undefined);
  }

  private stopWatching(folder: string): void {
    this.stopByFolder.get(folder)?.();
    this.stopByFolder.delete(folder);
  }

  /** Stops watching a folder that was created or deleted, because the old watcher would not see the new folder. */
  forget(uri: string): void {
    this.stopWatching(`${uri}/`);
  }

  /** Records a changed file, and reports it with any others after the debounce delay. */
  private recordChange(uri: string): void {
    if (this.changedUris.size === 0)
      this.host.after(debounceMs, () => {
        const uris = [...this.changedUris];
        this.changedUris.clear();
        this.onChanged(uris);
      });
    this.changedUris.add(uri);
  }
}
