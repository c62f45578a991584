import { describeStage, MAIN_SCREENS, MAIN_STAGES } from './describe-stage.ts';

for (const stage of MAIN_STAGES) describeStage(stage, MAIN_SCREENS);
