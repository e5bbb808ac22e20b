import type { RemoteWorkspace } from 'vscode-languageserver';
import { languages } from '#core/base';
import { type EditorSettings, settingsSection } from '../protocol/requests';

export const defaultSettings: EditorSettings = {
  language: 'auto',
  codeLens: { enabled: true },
  editHints: true,
};

/**
 * A cache of each document's settings. Requests use the defaults until the client's settings arrive. If those differ
 * from the defaults, the document is analysed again.
 */
export class SettingsCache {
  private readonly byUri = new Map<string, EditorSettings>();

  constructor(private readonly workspace: Pick<RemoteWorkspace, 'getConfiguration'> | undefined) {}

  of(uri: string): EditorSettings {
    return this.byUri.get(uri) ?? defaultSettings;
  }

  /** Fetches a document's settings from the client. Returns true if they have changed. */
  async fetch(uri: string): Promise<boolean> {
    if (this.workspace === undefined) return false;
    const rawSettings: unknown = await this.workspace.getConfiguration({
      scopeUri: uri,
      section: settingsSection,
    });
    const previousJson = JSON.stringify(this.of(uri));
    const settings = readSettings(rawSettings);
    this.byUri.set(uri, settings);
    return JSON.stringify(settings) !== previousJson;
  }

  forget(uri: string): void {
    this.byUri.delete(uri);
  }
}

/** Validates the client's settings. A value of the wrong type is replaced by its default. */
export function readSettings(rawSettings: unknown): EditorSettings {
  const language = propertyOf(rawSettings, 'language');
  const lensesEnabled = propertyOf(propertyOf(rawSettings, 'codeLens'), 'enabled');
  return {
    language: languages.find((known) => known === language) ?? defaultSettings.language,
    codeLens: {
      enabled: typeof lensesEnabled === 'boolean' ? lensesEnabled : defaultSettings.codeLens.enabled,
    },
    editHints: propertyOf(rawSettings, 'editHints') !== false,
  };
}

function propertyOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
}
