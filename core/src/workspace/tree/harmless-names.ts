/** Lists the names of files and the kinds of objects that cannot bear on a cluster. All others are looked into. */

const harmlessEndings = [
  // Documents, pictures, tables, reports and logs.
  'md rst adoc pdf docx? pptx? xlsx? csv tsv png jpe?g gif svg drawio html? sarif log',
  // Programs, and the settings of other tools. The servers' own TOML files get no answer but that of `check`.
  'sh bash ps1 bat py go rs java jar [cm]?[jt]sx? tf tfvars tfstate hcl toml ini cfg conf cnf env xml mod sum lock',
  // Templates and examples, which nobody deploys as they are.
  'j2 tpl tftpl tmpl template example sample dist patch diff',
  // Keys, archives and programs.
  'pem crt cer csr key pub p12 jks gz tgz bz2 xz zst zip tar rpm deb vsix exe so bin',
].flatMap((group) => group.split(' '));

const harmlessName = new RegExp(
  `^\\.|/$|\\.(?:${harmlessEndings.join('|')})$|^(?:readme|license|notice|changelog|owners|codeowners|id_[a-z\\d]+$|\\w+file$)`,
  'i',
);

/**
 * Returns false for a name of another kind, and for a copy such as `rules.json.bak` beside its original. `listing` has
 * the names of the folder.
 */
export function mayMatter(name: string, listing: readonly string[]): boolean {
  const original =
    /^(.+?\.(?:ya?ml|json|sql|txt))[^a-z\d].*/i.exec(name)?.[1] ?? /^(.+\.\w+)~$/.exec(name)?.[1];
  return !harmlessName.test(name) && !(original !== undefined && listing.includes(original));
}

/** These kinds of Kubernetes objects only route to Pods or watch them, or have Pods or volumes of their own. */
export const harmlessKinds: ReadonlySet<string> = new Set([
  ...['Service', 'NetworkPolicy', 'CiliumNetworkPolicy', 'AuthorizationPolicy', 'PeerAuthentication'],
  ...[
    'ServiceMonitor',
    'PodMonitor',
    'PodMonitoring',
    'VMServiceScrape',
    'VMPodScrape',
    'Prometheus',
    'PodLogs',
  ],
  ...[
    'Deployment',
    'StatefulSet',
    'DaemonSet',
    'ReplicaSet',
    'Job',
    'CronJob',
    'Pod',
    'PersistentVolumeClaim',
  ],
  ...['ConfigMap', 'Secret', 'CustomResourceDefinition', 'Kustomization', 'List'],
]);
