/** Bundles the demo and the command line into dist/node, beside what `vite.node.ts` has put there. */
import { forNode } from './vite.node.ts';

export const TOOLS = { demo: 'electron/demo.ts', printraft: 'electron/cli.ts' };

export default forNode(TOOLS, false);
