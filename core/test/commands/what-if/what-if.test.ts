import { runFixtures } from '../../fixtures';
import { commands } from './commands';

describe('What if', () => runFixtures('core/test/commands/what-if/testdata', commands));
