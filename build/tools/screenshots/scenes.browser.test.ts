import { describeStage } from './describe-stage.ts';
import { STAGES } from './play.ts';

for (const stage of STAGES) describeStage(stage);
