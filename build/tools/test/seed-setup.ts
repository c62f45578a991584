/** Makes property tests repeatable. Only `npm run test:full` explores fresh seeds. */
import fc from 'fast-check';
import { isFullDepth } from '#shared/testing/depth.ts';

if (!isFullDepth) fc.configureGlobal({ seed: 1 });
