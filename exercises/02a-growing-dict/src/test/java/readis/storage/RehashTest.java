package readis.storage;

import readis.kit.Task;

/// The reference's examples on your dict: `rehash` takes the requested number of steps, and eventually finishes.
@Task(value = 3, only = {"finishesItsRehashWhenTold", "shrinksWhenMostKeysAreGone"})
class RehashTest extends DictTest {
}
