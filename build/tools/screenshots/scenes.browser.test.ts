import { describeStage, MAIN_SCREENS } from './describe-stage.ts';
import { STAGES } from './play.ts';
import { SCENES } from './scenes.ts';
import { SCREENS } from './scenes/screens.ts';

const OTHER_SCENES = SCENES.filter((scene) => !MAIN_SCREENS.includes(scene));

for (const stage of STAGES) describeStage(stage, OTHER_SCENES, SCREENS);
