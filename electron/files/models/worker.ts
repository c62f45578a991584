/** The thread that reads models. An error reaches the parent with its name and code. */
import { serveRequests } from '../../platform/serve-requests.ts';
import {
  type ModelRequest,
  type ProjectRequest,
  readModel,
  surveyModel,
  type SurveyRequest,
} from './read.ts';

serveRequests((request: ModelRequest | ProjectRequest | SurveyRequest) =>
  'surveyed' in request ? surveyModel(request) : readModel(request),
);
