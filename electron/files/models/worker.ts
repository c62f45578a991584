/** The thread that reads models. An error reaches the parent with its name and code. */
import { serveRequests } from '../../platform/serve-requests.ts';
import { readModel } from './read.ts';

serveRequests(readModel);
