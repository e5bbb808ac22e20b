import type { RemoteWorkspace } from 'vscode-languageserver';
import { languages } from '#core/base';
import { type Settings, settingsSection } from '../protocol/requests';

export const defaultSettings: Settings = { language: 'auto', codeLens: { enabled: true } };

/**
 * A cache of each document's settings. Requests do not wait for the settings: the defaults apply until they arrive,
 * and the document is analysed again if they differ.
 */
export class SettingsCache {
  private readonly known = new Map<string, Settings>();

  constructor(private readonly workspace: Pick<RemoteWorkspace, 'getConfiguration'> | undefined) {}

  of(uri: string): Settings {
    return this.known.get(uri) ?? defaultSettings;
  }

  /** Fetches a document's settings from the client. Returns true if they have changed. */
  async learn(uri: string): Promise<boolean> {
    if (this.workspace === undefined) return false;
    const given: unknown = await this.workspace.getConfiguration({ scopeUri: uri, section: settingsSection });
    const before = JSON.stringify(this.of(uri));
    const settings = readSettings(given);
    this.known.set(uri, settings);
    return JSON.stringify(settings) !== before;
  }

  forget(uri: string): void {
    this.known.delete(uri);
  }
}

/** Validates the client's settings. A value of the wrong type is replaced by its default. */
export function readSettings(given: unknown): Settings {
  const language = at(given, 'language');
  const lens = at(at(given, 'codeLens'), 'enabled');
  return {
    language: languages.find((known) => known === language) ?? defaultSettings.language,
    codeLens: { enabled: typeof lens === 'boolean' ? lens : defaultSettings.codeLens.enabled },
  };
}

function at(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
}
