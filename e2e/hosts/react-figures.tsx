/** A React app that renders a fenced block, and shows a `<Figure>` inside the page's iframe. */
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { Figure } from '../../src/embed/react/Figure.tsx';

function App() {
  const [servers, setServers] = useState(3);
  const [hasBlock, setBlock] = useState(true);
  const framed = document.querySelector('iframe')?.contentDocument?.body as HTMLElement;
  return (
    <>
      <button type="button" onClick={() => setServers(servers + 1)}>
        More
      </button>
      <button type="button" onClick={() => setBlock(false)}>
        Remove
      </button>
      {hasBlock && <pre className="language-raft">{`# Block\nservers ${servers}`}</pre>}
      {createPortal(<Figure>servers {servers}</Figure>, framed)}
    </>
  );
}

createRoot(document.querySelector('main') as HTMLElement).render(<App />);
