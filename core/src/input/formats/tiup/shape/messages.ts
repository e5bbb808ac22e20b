/**
 * Holds the messages about the structure of a TiUP topology, and the titles of their fixes. Each message names the
 * fault, the expected form and the remedy.
 */
import { type Template, tr } from '../../../../base/messages/message';

type Templates = Readonly<Record<string, Template>>;

export const unknownSection = {
  nearest: tr(
    '“{key}” is not a section of a TiUP topology, so TiUP refuses the file. Did you mean “{nearest}”?',
  ),
  underGlobal: tr(
    '“{key}” is at the top of the topology, where TiUP refuses it; it belongs under “global”. Indent it there.',
  ),
  inPlanFile: tr(
    '“{key}” is not a section of a TiUP topology, so TiUP refuses the file. Move it to the plan file, such as topology.plan.yaml beside topology.yaml.',
  ),
  underServerConfigs: tr(
    '“{key}” is at the top of the topology, where TiUP refuses it; settings of a component belong under “server_configs”. Indent it there.',
  ),
  unknown: tr(
    '“{key}” is not a section of a TiUP topology, so TiUP refuses the file. Remove it, or correct its name; sections are {known}…',
  ),
} as const satisfies Templates;

export const unknownField = {
  nearest: tr('“{key}” is not a field of “{where}”, so TiUP refuses the file. Did you mean “{nearest}”?'),
  underConfig: tr(
    '“{key}” is a setting of the component, not a field of “{where}”, so TiUP refuses the file. Put it under “config” of this instance.',
  ),
  unknown: tr(
    '“{key}” is not a field of “{where}”, so TiUP refuses the file. Remove it, or correct its name.',
  ),
  removed: tr('“{key}” is no longer a field of “{where}”: TiUP refuses it since {version}. Remove it.'),
  emptyComponent: tr(
    '“{key}” is empty, and is not a component that Regionwise knows. If a newer TiUP wrote it, keep it. Otherwise remove it, because TiUP rejects unknown keys.',
  ),
  newer: tr(
    '“{key}” needs TiUP {version} or newer; earlier ones refuse the file. Update TiUP before you deploy.',
  ),
} as const satisfies Templates;

export const wrongType = {
  section: tr(
    '“{key}” must be a list of instances, and this is {found}. Write each instance as “- host: ADDRESS”.',
  ),
  item: tr('An instance of “{where}” must be a map, and this is {found}. Write “- host: ADDRESS”.'),
  map: tr(
    '“{key}” must be a map of keys and values, and this is {found}. Write “name: value” on indented lines below it.',
  ),
  list: tr('“{key}” must be a list, and this is {found}. Write each entry on its own line, after “- ”.'),
  text: tr('“{key}” must be a single value, and this is {found}. Write the value on the same line.'),
  integer: tr('“{key}” must be a whole number, and this is {found}. Write it in digits, without quotes.'),
  boolean: tr('“{key}” must be true or false, and this is {found}. Write it without quotes.'),
} as const satisfies Templates;

export const truncatedNumber = tr(
  'TiUP silently cuts “{text}” down to {value}. Write the whole number that you mean.',
);

export const portRange = tr(
  '“{key}” is {value}; a port is from 1 to 65535, and TiUP refuses the file. Choose a free port in that range.',
);

export const missingHost = tr(
  'This instance of “{where}” has no host, so TiUP refuses the file. Add “host:” with the address of its machine.',
);

export const nullItem = tr(
  'This entry of “{where}” is empty, and TiUP crashes on it. Write “host: ADDRESS” after the dash, or remove the line.',
);

export const severalDocuments = tr(
  'TiUP reads only the first document of a file and ignores everything below this “---”. Put it into its own file.',
);

export const ignoredInScaleOut = tr(
  'TiUP drops “{key}” from a scale-out file: new instances take what the running cluster has. To change it, use “tiup cluster edit-config”.',
);

export const versionsInScaleOut = tr(
  'TiUP keeps this version of {component} for the whole cluster, not only for the new instances: the next restart or upgrade brings it to the old ones. Scale out with the cluster’s own version.',
);

export const shapeFixTitles = {
  rename: tr('Change to “{name}”'),
  remove: tr('Remove “{name}”'),
  unquote: tr('Remove the quotes'),
  asRead: tr('Write what TiUP reads: {value}'),
  asHost: tr('Write it as the host'),
} as const satisfies Templates;

/** Phrases for the value that was found instead of the expected type. They fill `{found}` in the messages above. */
export const found = {
  list: tr('a list'),
  map: tr('a map'),
  text: tr('the text “{text}”'),
  quoted: tr('the quoted text “{text}”'),
  empty: tr('empty'),
} as const satisfies Templates;
