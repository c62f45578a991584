import { distinct } from '#shared/lib/arrays.ts';
import { describeStage, isMainScreen } from './describe-stage.ts';
import { SCENES } from './scenes.ts';

for (const stage of distinct(SCENES.filter(isMainScreen).map((scene) => scene.stage)))
  describeStage(stage, isMainScreen);
