import './share.css';

// The box is in `views`, because the sandbox's tools use it too, and they can't import from this folder.
export { CodeToCopy } from '../../views/CodeToCopy';
