import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.MiniDFSCluster;

/**
 * Runs a NameNode and a DataNode in this process. The arguments are DIRECTORY and PORT. It is launched as a source
 * file, with the jars of a Hadoop installation.
 */
public class HdfsProcess {
    public static void main(String[] arguments) throws Exception {
        Configuration configuration = new Configuration();
        configuration.set(MiniDFSCluster.HDFS_MINIDFS_BASEDIR, arguments[0]);
        configuration.set("dfs.replication", "1");
        new MiniDFSCluster.Builder(configuration)
                .nameNodePort(Integer.parseInt(arguments[1]))
                .format(!new java.io.File(arguments[0]).exists())
                .numDataNodes(1)
                .build()
                .waitActive();
        System.out.println("ready");
        Thread.sleep(Long.MAX_VALUE);
    }
}
