/** Finds the settings of the servers that a typed name means, for `explain`. */

import { nearest } from '../../base/findings/nearest';
import { type ConfigComponent, configComponents, configKeys } from '../schemas/config/catalogue';

export interface NamedSetting {
  readonly component: ConfigComponent;
  readonly key: string;
}

/**
 * Returns the settings with this name, one for each server that has it. The name may begin as in a topology, such as
 * `server_configs.tikv.`. If no whole key matches, it returns the keys that end with the name.
 */
export function settingsNamed(typed: string): NamedSetting[] {
  const name = typed.toLowerCase().replace(/^server_configs\./, '');
  const all = allSettings();
  const matching = (matches: (key: string, wanted: string) => boolean) =>
    all.filter(
      ({ component, key }) =>
        matches(key, name) ||
        (name.startsWith(`${component}.`) && matches(key, name.slice(component.length + 1))),
    );
  const whole = matching((key, wanted) => key === wanted);
  return whole.length > 0 ? whole : matching((key, wanted) => key.endsWith(`.${wanted}`));
}

/** Returns the key that a mistyped one may mean. */
export function similarSetting(typed: string): string | undefined {
  return nearest(
    typed.toLowerCase(),
    allSettings().map(({ key }) => key),
  );
}

function allSettings(): NamedSetting[] {
  return configComponents.flatMap((component) =>
    [...configKeys(component).keys()].map((key) => ({ component, key })),
  );
}
