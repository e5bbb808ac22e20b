/**
 * Follows the steps of `survive` as the owner of a cluster would. The owner reads only their words, and does the least
 * that they ask for.
 */
import { groupBy } from '#core/base/collections/maps';
import { render } from '#core/base/messages/message';
import { check, survive } from '#core/index';
import { composeScreen, surviveSummary } from '#core/present';
import {
  constrain,
  type Drawn,
  type Estate,
  estateOf,
  filesOf,
  labelOf,
  newMachine,
  type Role,
  roles,
} from './estate';

const roleOf = (name = '') => roles.find((role) => role === name.toLowerCase()) ?? 'tikv';
const keyOf = (level = '') => (/^(machine|Node)$/.test(level) ? 'host' : level);

/** Returns the servers of a role by their domain, the fullest domain first. */
function domainsOf({ servers }: Estate, role: Role, key: string) {
  return [...groupBy(servers[role], (machine) => labelOf(machine, key)).values()].sort(
    (a, b) => b.length - a.length,
  );
}

/** Returns a machine in a domain that has no server of the role. Unless that must be a zone, it is in the zone of `near`. */
function elsewhere(estate: Estate, role: Role, key: string, near = estate.servers[role][0]) {
  const used = estate.servers[role].map(({ zone }) => zone);
  const free = [1, 2, 3, 4, 5, 6, 7].find((zone) => !used.includes(zone));
  return newMachine(estate, (key === 'zone' ? free : near?.zone) ?? 1);
}

function add(estate: Estate, role: Role, count: number): void {
  for (let added = 0; added < count; added++) estate.servers[role].push(elsewhere(estate, role, 'host'));
  for (const level of estate.spreads[role]) constrain(estate, role, level);
}

/**
 * Moves servers out of the fullest domain until there are `least` domains, and none has more than `most`. It adds a server
 * only if none is left to move. Pods are moved by a constraint in the manifest.
 */
function spread(estate: Estate, role: Role, level: string | undefined, least: number, most = Infinity): void {
  const [key, servers] = [keyOf(level), estate.servers[role]];
  if (level === 'Pod' || level === 'store') {
    add(estate, role, least - servers.length);
    return;
  }
  if (key !== 'host' && key !== 'zone') throw new Error(`A step asks for more of the level ${level}`);
  for (;;) {
    const domains = domainsOf(estate, role, key);
    const [fullest] = domains;
    if (fullest === undefined || (domains.length >= least && fullest.length <= most)) break;
    const machine = elsewhere(estate, role, key, fullest[0]);
    if (fullest.length > 1) servers[servers.indexOf(fullest[0])] = machine;
    else servers.push(machine);
  }
  if (estate.drawn.deployer === 'operator') constrain(estate, role, key);
}

/** Adds stores in a zone that has some, and is not the named one. */
function addOutside(estate: Estate, count?: string, name?: string): void {
  const stores = estate.servers.tikv;
  const zone = stores.find((machine) => labelOf(machine, 'zone') !== name)?.zone ?? 1;
  for (let added = 0; added < Number(count); added++) stores.push(newMachine(estate, zone));
}

function spreadPd(estate: Estate, level: string | undefined): void {
  spread(estate, 'pd', level, 3, Math.ceil(Math.max(3, estate.servers.pd.length) / 2) - 1);
}

/** Adds a location label at the end, unless the step names another place. */
function listLevel({ levels }: Estate, key = '', before = ''): void {
  if (!levels.includes(key)) levels.splice(before ? levels.indexOf(before) : levels.length, 0, key);
}

function labelStores({ storeKeys }: Estate, key = ''): void {
  storeKeys.push(key);
}

function labelAndList(estate: Estate, key = ''): void {
  labelStores(estate, key);
  listLevel(estate, key);
}

function plan(estate: Estate, key = '', named: readonly Role[] = roles): void {
  for (const role of named) estate.planned.push([key, role]);
}

const storesLack = ({ replicas = 3, servers }: Estate) => replicas - servers.tikv.length;

type Action = (estate: Estate, ...words: (string | undefined)[]) => unknown;

/** What the owner does for a step of `survive`, or for an error that `check` shows. */
// biome-ignore format: a table
const actions: readonly (readonly [RegExp, Action])[] = [
  [/Keep at least (\d) replicas/, (estate, count) => Object.assign(estate, { replicas: Number(count) })],
  [/^Add (\d+) (TiKV|PD|TiDB)[.,]/, (estate, count, role) => add(estate, roleOf(role), Number(count))],
  [/^Add (\d+) TiKV outside \w+ ([\w.-]*\w)/, addOutside],
  [/(?:^S|, and s)pread (?:the )?(TiKV|TiDB) over at least (\d) (\w+)s\./, (estate, role, least, level) => spread(estate, roleOf(role), level, Number(least))],
  [/^Spread the PD over at least 3 (\w+)s, so that each has fewer than half/, spreadPd],
  [/Add (\S+) to PD’s location-labels(?:, before (\w+))?/, listLevel],
  [/^Give each store a label (\w+)\./, labelStores],
  [/^Give each store a host label.*, and add (\w+) to PD’s location-labels/, labelAndList],
  [/^Add the (\w+) of (.*) to the plan file/, (estate, key, named) => plan(estate, key, named?.match(/TiKV|PD|TiDB/g)?.map(roleOf))],
  [/^List the zones of the Kubernetes Nodes under `sites`/, ({ saved }) => saved.add('sites')],
  [/^Spread the TiKV Pods evenly over the zones/, (estate) => constrain(estate, 'tikv', 'zone')],
  [/Save the output of `pd-ctl store`/, ({ saved }) => saved.add('stores')],
  [/^Save the lists of the Pods/, ({ saved }) => saved.add('pods')],
  [/^See what happens|^Find out /, () => undefined],

  [/Add stores, or use fewer replicas/, (estate) => add(estate, 'tikv', storesLack(estate))],
  [/^The stores are in only (\d) (\w+)s .* Add another/, (estate, count, level) => spread(estate, 'tikv', level, Number(count) + 1)],
  [/^isolation-level allows one replica in each (\w+), .* for (\d) replicas.* Add \w+s, or/, (estate, level, replicas) => spread(estate, 'tikv', level, Number(replicas))],
  [/Add stores to the other (\w+)s\./, (estate, level = '') => estate.servers.tikv.push(...domainsOf(estate, 'tikv', level).slice(1).map(([one]) => level === 'zone' ? newMachine(estate, one.zone) : one))],
  [/Add `host` labels and `replication.location-labels`|Add a `host` level/, (estate) => labelAndList(estate, 'host')],
  [/PD members are on .* Put each on its own machine/, (estate) => spread(estate, 'pd', 'host', 1, 1)],
  [/PD members are in (?:\S+\/)?(\w+)=.* Spread them so that no location holds a majority/, spreadPd],
  [/^The only PD.* Use 3 members on 3 machines/, (estate) => spread(estate, 'pd', 'host', 3)],
  [/TiDB.* (?:Add|Put) one [io]n another (\w+)/, (estate, level) => spread(estate, 'tidb', level, 2)],
];

/** Returns the first screen's headline and steps. If it asks to fix the errors, they are the steps. */
function ask(estate: Estate): { isMet: boolean; headline: string; steps: string[] } {
  const files = filesOf(estate);
  const { goal, statedIn } = estate.drawn;
  const answer = survive(files, statedIn === 'flag' ? { require: goal } : {});
  if (!answer.ok) {
    const [headline = '', ...advice] = render(answer.problem, 'en').split(/(?<=\.) /);
    return { isMet: false, headline, steps: advice.filter((one) => !one.startsWith('Available')) };
  }
  const { outcome, safety } = answer.result;
  const { todo } = composeScreen(surviveSummary(answer.result, { language: 'en' }), 'en', 'first');
  const checked = todo.some(({ id }) => id === 'fix-errors') ? check(files) : undefined;
  const steps = checked?.ok
    ? checked.result.files
        .flatMap(({ findings }) => findings)
        .flatMap(({ severity, message }) => (severity === 'error' ? message : []))
    : todo.map(({ text }) => text);
  const isMet = outcome.status === 'ok' && (safety?.answer ?? 'safe') === 'safe';
  return { isMet, headline: outcome.headline, steps };
}

/** No small cluster has so many faults. */
const maxRounds = 10;

/** Follows the steps until the goal is met, and returns those of each round. Throws if they run out or repeat. */
export function followSteps(drawn: Drawn): string[][] {
  const estate = estateOf(drawn);
  const rounds: string[][] = [];
  for (;;) {
    const { isMet, headline, steps } = ask(estate);
    const fail = (why: string) => {
      const story = [...rounds, steps].map((round) => round.join(' ')).join('\n');
      const texts = filesOf(estate).map(({ path, text }) => `# ${path}\n${text}`);
      return new Error(`${why}: ${headline}\n${story}\n${texts.join('\n')}`);
    };
    if (/\btypes?\b|(the|which) disk |\d disks/.test([headline, ...steps].join()))
      throw fail('A label within a machine is blamed');
    if (isMet) return rounds;
    if (rounds.length === maxRounds || rounds.some((round) => `${round}` === `${steps}`))
      throw fail('The steps repeat');
    const before = JSON.stringify(filesOf(estate));
    for (const step of steps) {
      const asked = actions.filter(([pattern]) => pattern.test(step));
      if (asked.length === 0) throw fail(`The owner cannot follow “${step}”`);
      for (const [pattern, act] of asked) act(estate, ...(pattern.exec(step) ?? []).slice(1));
    }
    if (JSON.stringify(filesOf(estate)) === before) throw fail('The steps run out');
    rounds.push(steps);
  }
}
